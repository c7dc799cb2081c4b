@echo off
rem Runs the naru command on Windows. In a checkout, it runs the last bundle that npm built.
node "%~dp0..\packages\cli\bin\naru.mjs" %*

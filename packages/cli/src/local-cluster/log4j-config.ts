const FILE_COUNT = 8;
const FILE_KIB_MIN = 128;
const FILE_KIB_MAX = 10_240;
/** The share of the volume for all files. They must fit in the disk reserve of a combined node. */
const VOLUME_FRACTION = 1 / 100;

/** Returns a Log4j configuration with rolling files. Errors also go to stdout, for `outputTail`. */
export function log4jConfig(file: string, volumeBytes = Infinity): Record<string, string> {
  const shareKib = Math.floor((volumeBytes * VOLUME_FRACTION) / FILE_COUNT / 1_024);
  const fileKib = Math.min(Math.max(shareKib, FILE_KIB_MIN), FILE_KIB_MAX);

  return {
    "appender.file.type": "RollingFile",
    "appender.file.name": "file",
    "appender.file.fileName": file,
    "appender.file.filePattern": `${file}.%i`,
    "appender.file.layout.type": "PatternLayout",
    "appender.file.layout.pattern": "[%d] %p %m (%c)%n",
    "appender.file.policy.type": "SizeBasedTriggeringPolicy",
    "appender.file.policy.size": `${fileKib}KB`,
    "appender.file.strategy.type": "DefaultRolloverStrategy",
    "appender.file.strategy.max": String(FILE_COUNT - 1),
    "appender.errors.type": "Console",
    "appender.errors.name": "errors",
    "rootLogger.level": "INFO",
    "rootLogger.appenderRef.file.ref": "file",
    "rootLogger.appenderRef.errors.ref": "errors",
    "rootLogger.appenderRef.errors.level": "ERROR",
  };
}

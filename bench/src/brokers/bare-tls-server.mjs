// Baseline for the cost of TLS in Node: a server that discards requests and responds with zeros.
//
//   node bare-tls-server.mjs PORT TLS_PORT PEM_FILE
import * as fs from "node:fs";
import * as net from "node:net";
import * as tls from "node:tls";

const response = Buffer.alloc(72);
response.writeInt32BE(response.length - 4);

/** Serves one connection. Assumes that every request has the same size as the first. */
function serve(socket) {
  let frameBytes;
  let receivedBytes = 0;
  socket.on("error", () => {});
  socket.on("data", (bytes) => {
    frameBytes ??= 4 + bytes.readInt32BE(0);
    receivedBytes += bytes.length;
    for (; receivedBytes >= frameBytes; receivedBytes -= frameBytes) socket.write(response);
  });
}

const [port, tlsPort] = process.argv.slice(2, 4).map(Number);
const pem = fs.readFileSync(process.argv[4]);
tls.createServer({ key: pem, cert: pem, noDelay: true }, serve).listen(tlsPort, "127.0.0.1");
net.createServer({ noDelay: true }, serve).listen(port, "127.0.0.1");

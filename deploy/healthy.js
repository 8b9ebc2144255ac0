#!/usr/bin/env node
/**
 * The health check of a container: exits with 0 if its node or gateway is ready, otherwise with 1.
 * The image itself runs healthy.sh, which is cheaper. This file is for probes that call it by name.
 *
 * It asks at PROGLOG_PROBE_ADDR or else PROGLOG_HTTP_ADDR, or at the loopback address if that stands
 * for all addresses. It uses plain text, because a port that requires TLS still answers /readyz
 * without it.
 */
import { get } from "node:http";

const { PROGLOG_PROBE_ADDR: probeAddr = "", PROGLOG_HTTP_ADDR: httpAddr = "" } = process.env;
const address = probeAddr === "" ? httpAddr : probeAddr;
const [, listed = "", port = "5000"] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
const host = ["", "0.0.0.0", "::"].includes(listed) ? "127.0.0.1" : listed;
process.exitCode = 1;
const request = get({ host, port, path: "/readyz", timeout: 2_500 }, (answer) => {
  if (answer.statusCode === 200) process.exitCode = 0;
  request.destroy();
});
request.on("timeout", () => {
  request.destroy();
});
// Nothing listens on the port, or the request was destroyed after its status was read.
request.on("error", () => undefined);

/** Headers that make the server refuse a request, whatever its route. */
import { expect, test } from "vitest";

import { call, expectProblem, RawClient, send, startGateway } from "../harness.ts";

const allowedHosts = ["log.example.com", "*.pods.example"];

test.each([
  ...["localhost", "LOCALHOST.:5000", "app.localhost", "10.0.0.1:80", "[::1]:5000", "gateway"],
  ...["mac.local", "host.docker.internal", "log.default.svc", "log.default.svc.cluster.local"],
  ...["log-gateway-1.log_default", "Log.Example.com:443", "a.pods.example"],
  ...["proglog.default:5000", "proglog.service.consul", "tasks.proglog", "proglog.dns.podman"],
  ...["app", "a.home.arpa", "a.localdomain", "a.lan", "a.home", "a.corp", "a.test"],
])("the host %s is served", async (host) => {
  const gateway = await startGateway({ allowedHosts });
  expect((await send(gateway, "/Data", { headers: { host } })).status).toBe(200);
});

test.each([
  ...["pages.example", "pages.example.:5000", "localhost.pages.example", "127.0.0.1.nip.example"],
  ...["a_b.example", "a.log.example.com", "evilpods.example", "a.local.example"],
  ...["example.com", "A.EXAMPLE.COM.:80", "a_b.example.com", "-a.example.com", "a.github.io"],
  ...["proglog.dev", "a.xn--p1ai", "a.b.za", "a.ck", "a.in-addr.arpa", "evilhome.arpa"],
  ...["example.com..", "example.com:80:80", "example.com:x"],
])("the host %s gets 421, and learns nothing", async (host) => {
  const gateway = await startGateway({ allowedHosts });
  for (const method of ["GET", "POST", "OPTIONS"]) {
    const { status, headers, text } = await send(gateway, "/Data", { method, headers: { host } });
    expect([status, text]).toEqual([421, expect.stringContaining("--allow-host")]);
    expect(Object.keys(headers).filter((name) => name.startsWith("x-proglog"))).toEqual([]);
  }
});

test.each([
  ["POST", "/Data", "if-match", '"0-1"'],
  ["POST", "/Data?body=raw", "if-none-match", "*"],
  ["PUT", "/logs/orders", "if-none-match", "*"],
  ["DELETE", "/logs/orders", "if-match", "*"],
])("%s %s with %s is refused", async (method, path, name, value) => {
  const gateway = await startGateway();
  const answer = await call(gateway, path, { method, headers: { [name]: value }, body: "{}" });
  expect((await expectProblem(answer, 400, "invalid-request"))["detail"]).toContain("If-Match");
  expect(gateway.node.records).toEqual([]);
});

test.each(["", "?body=raw"])("an unknown transfer coding gets 501 at /Data%s", async (query) => {
  const { port, node } = await startGateway();
  const head = `POST /Data${query} HTTP/1.1\r\nHost: localhost\r\nConnection: close`;
  const request = `${head}\r\nTransfer-Encoding: gzip, chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n`;
  expect(await new RawClient(port).send(request).closed()).toMatch(/^HTTP\/1.1 501 /);
  expect(node.records).toEqual([]);
});

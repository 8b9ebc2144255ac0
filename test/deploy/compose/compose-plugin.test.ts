/** Runs the tests of compose.test.ts with the current `docker compose`, on an engine of their own. */
process.env["PROGLOG_COMPOSE"] = "plugin";
await import("./compose.test.ts");

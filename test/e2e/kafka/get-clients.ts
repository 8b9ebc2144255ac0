/** Installs the Kafka clients that tests use, so that no test has to wait for them. */
import { installedClients } from "./installed-clients.ts";

await installedClients();

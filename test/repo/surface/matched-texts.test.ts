/**
 * The parts of error messages that released clients, gateways and nodes match. Released code can't
 * follow a new wording, so if this test fails, restore the text.
 *
 * Don't match more texts across processes. Give the error a code or a field instead.
 */
import { expect, test } from "vitest";

import { read } from "../tidy/tree.ts";

/** Each row has who depends on the texts, the file in src/ that writes them, and their source. */
const matchedTexts: [reader: string, file: string, sources: string[]][] = [
  [
    'clients replace "offset N" in write-concern-timeout for each call of a batch',
    "service/records/write-concern.ts",
    ["committed at offset ${"],
  ],
  [
    'proglog schedules turns a leading "cron" or "timeZone" into its flag',
    "service/queues/schedules/rules.ts",
    ["'cron must", "`cron is", '"cron matches', '"timeZone needs', "'timeZone must"],
  ],
  [
    "leaders find jobs that may have crashed a worker by their stored error",
    "service/queues/crashes.ts",
    [
      `"The worker's lease has expired."`,
      '"The worker was lost together with the leader. Its process may have crashed."',
    ],
  ],
  [
    "leaders recognize removed records among the dead jobs by their stored error",
    "service/queues/job-records.ts",
    ['"The record is no job."'],
  ],
  [
    "clients and nodes split a job's stored error into message and details",
    "common/api/queues/job-error.ts",
    [String.raw`"\n--\n"`],
  ],
  [
    "clients and nodes find the causes in a job's stored error",
    "client/core/queues/failure.ts",
    ["`caused by ${"],
  ],
];

test.each(matchedTexts)("%s", (_reader, file, sources) => {
  const code = read(`src/${file}`);
  expect(sources.filter((source) => !code.includes(source))).toEqual([]);
});

/** The logs, queues and schedules of the shop. Each start applies them. */
import type { ClusterSpec } from "proglog";

export const settings = {
  logs: {
    orders: { keys: true, retentionMs: 0 },
    "invoice-jobs": {
      keys: true,
      retentionMs: "30d",
      queues: { writers: { attempts: 3, events: "invoice-events" } },
    },
    "invoice-events": { keys: true, retentionMs: "30d" },
    invoices: { keys: true, retentionMs: 0 },
    reports: {
      retentionMs: "30d",
      queues: { reporters: {} },
      schedules: { daily: { cron: "0 6 * * *", value: "invoices" } },
    },
  },
} satisfies ClusterSpec;

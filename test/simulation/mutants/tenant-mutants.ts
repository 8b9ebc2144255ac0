/** Planted bugs in the fairness between tenants, and in their limits. */
import type { Mutant } from "./mutant.ts";

export const tenantMutants: readonly Mutant[] = [
  {
    name: "tenant-runs-one-job-too-many",
    rule: "R-L21",
    why: "a tenant exceeds tenantActiveMax",
    file: "src/service/queues/tenant-loads.ts",
    find: "count < this.#activeMax",
    replace: "count <= this.#activeMax",
  },
  {
    name: "tenants-forget-adopted-leases",
    rule: "R-L21",
    why: "a tenant exceeds tenantActiveMax after an election",
    file: "src/service/queues/tenant-loads.ts",
    find: "this.#unread.add(offset);",
    replace: "",
    needs: ({ faults, model }) =>
      faults.has("transfers") &&
      model?.queues?.slowRate === 0.8 &&
      model.queues.settings.tenantActiveMax === 1,
  },
  {
    name: "tenant-never-rests",
    rule: "R-L21",
    why: "a tenant's jobs start too close together",
    file: "src/service/queues/tenant-loads.ts",
    find: " && !this.#resting.has(tenant)",
    replace: "",
  },
  {
    name: "new-leader-ignores-the-interval",
    rule: "R-L21",
    why: "a tenant's jobs start too close together across an election",
    file: "src/service/queues/tenant-loads.ts",
    find: "return this.#inheritedMs === -Infinity;",
    replace: "return true;",
    needs: ({ faults, model }) =>
      faults.has("transfers") && model?.queues?.settings.tenantIntervalMs === 400,
  },
  {
    name: "tenants-only-take-turns",
    rule: "R-L21",
    why: "a tenant with slow jobs collects all slots",
    file: "src/service/queues/tenant-queues.ts",
    find: "runningCount * ranks.perRunning + tenant.serial",
    replace: "tenant.serial",
  },
  {
    name: "tenant-stays-limited",
    rule: "R-L21",
    why: "a tenant's jobs never start again",
    file: "src/service/queues/tenant-loads.ts",
    find: "      onLoad(first.tenant, false);\n",
    replace: "",
  },
  {
    name: "tenant-forgets-its-gap",
    rule: "R-L21",
    why: "jobs beyond a tenant's buffer never run",
    file: "src/service/queues/tenant-queues.ts",
    find: "tenant.from = found.to < tenant.to ? found.to : Infinity;",
    replace: "tenant.from = Infinity;",
    // The bug needs a gap that spans two blocks of the index.
    tuning: [
      {
        file: "src/service/queues/job-index.ts",
        find: "const blockJobs = 1024;",
        replace: "const blockJobs = 4;",
      },
    ],
    needs: ({ limits }) => limits.queues?.aheadMax === 8,
  },
];

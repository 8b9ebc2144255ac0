/**
 * The scenarios of the simulator, for faults that real nodes can't get without root. Each one runs
 * seeds of the family `core` whose plans have its faults. Those seeds have other faults too.
 */
import type { FaultClass } from "../simulation/plan.ts";
import type { Named } from "./scenario.ts";

export interface SimulatedScenario extends Named {
  /** A seed must plan all of these. */
  readonly classes: readonly FaultClass[];
  /** The faults that must happen, by the simulator's name, each with its singular noun. */
  readonly faults: Readonly<Record<string, string>>;
}

export const simulatedScenarios: readonly SimulatedScenario[] = [
  {
    name: "simulated-power-cuts",
    title: "Simulate power cuts",
    classes: ["power-cuts"],
    faults: { "power-cut": "power cut" },
  },
  {
    name: "simulated-failing-disks",
    title: "Simulate failing disks",
    classes: ["failed-syncs", "stalls", "full-disks"],
    faults: { "failed-sync": "failed sync", stall: "disk stall", "full-disk": "full disk" },
  },
  {
    name: "simulated-elections",
    title: "Simulate one failing leader after another",
    classes: ["usurpers"],
    faults: { "leader-cut": "leader failure" },
  },
];

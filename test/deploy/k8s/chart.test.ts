/**
 * The objects that helm renders from the chart. A real API server must accept them, they must fit
 * together, and they must provide what the nodes need.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";

import { environmentNameOf, optionKeys, parseOption } from "../../../src/agent/options/options.ts";
import { hostRefusal } from "../../../src/http/request/allowed-hosts.ts";
import { read } from "../../repo/tidy/tree.ts";
import { skipWithout } from "../../support/needs.ts";
import { alertRules } from "../monitoring/alerts.ts";
import { chartDirectory, helm, open, render, valueFlags } from "./helm.ts";
import { allOf, oneOf, selects, statefulSetOf } from "./manifests.ts";
import type {
  BudgetSpec,
  CertificateSpec,
  Container,
  Manifest,
  PodTemplate,
  Selector,
  ServiceSpec,
} from "./manifests.ts";
import { Namespace } from "./namespace.ts";
import { whyNoHelm, whyNoKubernetes } from "./programs.ts";

interface PolicySpec {
  readonly podSelector: Selector;
  readonly ingress: readonly {
    readonly from: readonly object[];
    readonly ports: readonly object[];
  }[];
}

interface MonitorSpec {
  readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
  readonly endpoints: readonly object[];
}

interface RuleSpec {
  readonly groups: readonly { readonly rules: readonly object[] }[];
}

const reason = whyNoHelm();
beforeEach((context) => {
  skipWithout(context, "helm", reason);
});

/** Sets of values that together use every branch of the templates. */
const valueSets: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  defaults: {},
  "one node": { replicas: 1 },
  "five nodes and a gateway": {
    replicas: 5,
    "gateway.enabled": true,
    "podDisruptionBudget.maxUnavailable": 2,
    "antiAffinity.mode": "required",
  },
  everything: {
    replicas: 7,
    nameOverride: "log",
    fullnameOverride: "orders",
    clusterDomain: "example",
    image: { repository: "example/proglog", tag: "next", pullPolicy: "Always" },
    imagePullSecrets: [{ name: "pull" }],
    options: {
      segmentBytes: 67108864,
      tailCacheBytes: "32MiB",
      voters: 3,
      logLevel: "debug",
      tag: "rack=7",
    },
    zones: ["eu-1a", "eu-1b"],
    leaderZone: "eu-1b",
    accessSecret: "tokens",
    "tls.secretName": "certificate",
    "formation.enabled": false,
    "kafka.enabled": true,
    bucket: {
      address: "s3://logs/orders",
      endpoint: "https://garage.example:3900",
      region: "garage",
      virtualHosted: true,
      credentialsSecret: "keys",
      caSecret: "authority",
      cacheBytes: 134217728,
      bytesPerSecond: "32MiB",
      backupIntervalMs: "10s",
      backupKeepMs: 0,
    },
    persistence: {
      size: "1Ti",
      storageClass: "fast",
      annotations: { a: "b" },
      retention: { whenDeleted: "Delete", whenScaled: "Delete" },
    },
    "service.annotations": { a: "b" },
    "antiAffinity.mode": "none",
    podLabels: { team: "a" },
    podAnnotations: { "example/scrape": "true" },
    nodeSelector: { disk: "fast" },
    tolerations: [{ key: "a", operator: "Exists" }],
    topologySpreadConstraints: [
      { maxSkew: 1, topologyKey: "zone", whenUnsatisfiable: "ScheduleAnyway" },
    ],
    priorityClassName: "high",
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: "pool", operator: "Exists" }] }],
        },
      },
    },
    commonLabels: { owner: "shop" },
    extraVolumes: [{ name: "authority", secret: { secretName: "authority" } }],
    extraVolumeMounts: [{ name: "authority", mountPath: "/authority" }],
    "formation.resources": { limits: { cpu: 1, memory: "128Mi" } },
    test: { resources: { limits: { cpu: 1, memory: "256Mi" } }, podAnnotations: { a: "b" } },
    "gateway.nodeSelector": { disk: "none" },
    "serviceAccount.annotations": { a: "b" },
    "gateway.enabled": true,
    "gateway.service": { type: "LoadBalancer", annotations: { a: "b" } },
    "networkPolicy.enabled": true,
    "networkPolicy.clients": [{ podSelector: { matchLabels: { app: "till" } } }],
    "networkPolicy.gatewayClients": [{ ipBlock: { cidr: "192.0.2.0/24" } }],
    extraEnv: [
      { name: "NODE_OPTIONS", value: "--max-old-space-size=700" },
      { name: "OTEL_EXPORTER_OTLP_HEADERS", valueFrom: { secretKeyRef: { name: "a", key: "b" } } },
    ],
    updateStrategy: "OnDelete",
    quorumWaitSeconds: 0,
    "monitoring.serviceMonitor": {
      enabled: true,
      interval: "10s",
      labels: { release: "prometheus" },
      certificateSecret: "prometheus",
    },
    "monitoring.alerts": { enabled: true, repositoryUrl: "https://git.example/proglog/" },
    "monitoring.dashboard.enabled": true,
  },
  "a certificate from cert-manager": {
    clusterDomain: "example",
    "gateway.enabled": true,
    "tls.issuerRef": { name: "authority", kind: "ClusterIssuer" },
    "tls.dnsNames": ["log.example.com"],
  },
  "a certificate and plain text": {
    "gateway.enabled": true,
    "tls.secretName": "certificate",
    "tls.mode": "accept",
  },
  "a role for the bucket": {
    "bucket.address": "s3://logs",
    "serviceAccount.annotations": { "eks.amazonaws.com/role-arn": "arn:aws:iam::1:role/logs" },
    "gateway.enabled": true,
  },
  "nothing that can be left out": {
    "podDisruptionBudget.enabled": false,
    "serviceAccount.create": false,
    options: null,
    nodeSelector: null,
    // `helm upgrade --reuse-values` leaves these values out if the old chart didn't have them.
    tls: null,
    kafka: null,
    bucket: null,
    zones: null,
    monitoring: null,
    extraEnv: null,
    updateStrategy: null,
    quorumWaitSeconds: null,
    ...{ enabled: null, test: null, commonLabels: null, affinity: null, extraVolumes: null },
    ...{ extraVolumeMounts: null, podSecurityContext: null, containerSecurityContext: null },
  },
};

const rendered = new Map<string, Manifest[]>();

beforeAll(async () => {
  if (reason !== undefined) return;
  for (const [name, values] of Object.entries(valueSets)) {
    rendered.set(name, await render("log", values));
  }
});

function manifestsOf(name: string): Manifest[] {
  return rendered.get(name) ?? [];
}

/** All pod templates: those inside other objects, and the pods themselves. */
function templatesOf(manifests: readonly Manifest[]): PodTemplate[] {
  const inside = ["StatefulSet", "Deployment"].flatMap((kind) =>
    allOf(manifests, kind).map(({ spec }) => (spec as { template: PodTemplate }).template),
  );
  const pods = allOf(manifests, "Pod").map(({ metadata, spec }) => ({ metadata, spec }));
  return [...inside, ...(pods as PodTemplate[])];
}

function containersOf({ spec }: PodTemplate): Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers];
}

function environmentOf(container: Container | undefined): Record<string, string | undefined> {
  return Object.fromEntries((container?.env ?? []).map(({ name, value }) => [name, value]));
}

describe.each(Object.keys(valueSets))("rendered with %s", (name) => {
  test("passes helm's own strict lint", async () => {
    const flags = valueFlags({ ...open, ...valueSets[name] });
    const { code, output } = await helm("lint", "--strict", chartDirectory, ...flags);
    expect([code, output]).toEqual([0, expect.stringContaining("0 chart(s) failed")]);
  });

  test("passes the API server's strict validation, under Pod Security restricted", async (context) => {
    skipWithout(context, "kubernetes", whyNoKubernetes());
    const namespace = await Namespace.create();
    onTestFinished(() => namespace.close());
    const manifests = manifestsOf(name);
    // Unlike a Pod, a template needs no account or priority class to exist.
    const items = manifests.map(({ kind, metadata, spec, ...rest }) => ({
      ...rest,
      metadata: { ...metadata, namespace: namespace.name },
      ...(kind === "Pod" ? { kind: "PodTemplate", template: { spec } } : { kind, spec }),
    }));
    const flags = ["--dry-run=server", "--validate=strict", "--output=name", "--filename=-"];
    const list = JSON.stringify({ apiVersion: "v1", kind: "List", items });
    const created = await namespace.run(["kubectl", "create", ...flags], list);
    expect(manifests.length).toBeGreaterThan(4);
    expect(created.trim().split("\n")).toHaveLength(manifests.length);
  });

  test("uses each name once, in the release's namespace, with the usual labels", () => {
    const manifests = manifestsOf(name);
    const names = manifests.map(({ kind, metadata }) => `${kind}/${metadata.name}`);
    expect(new Set(names).size).toBe(names.length);
    for (const { metadata } of manifests) {
      expect(metadata.namespace).toBe("default");
      expect(metadata.name).toMatch(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/);
      expect(metadata.labels).toMatchObject({
        "app.kubernetes.io/instance": "log",
        "app.kubernetes.io/managed-by": "Helm",
        "app.kubernetes.io/version": "0.14.0",
        "helm.sh/chart": "proglog-0.14.0",
      });
    }
  });

  test("selects pods that exist, and tells nodes and gateways apart", () => {
    const manifests = manifestsOf(name);
    const labels = ["StatefulSet", "Deployment"].flatMap((kind) =>
      allOf(manifests, kind).map(
        ({ spec }) => (spec as { template: PodTemplate }).template.metadata.labels ?? {},
      ),
    );
    const selectors = [
      ...allOf(manifests, "Service").map(({ spec }) => (spec as ServiceSpec).selector),
      ...["PodDisruptionBudget", "StatefulSet", "Deployment"].flatMap((kind) =>
        allOf(manifests, kind).map(({ spec }) => (spec as BudgetSpec).selector.matchLabels),
      ),
    ];
    for (const selector of selectors) {
      expect(labels.filter((set) => selects(selector, set))).toHaveLength(1);
    }
  });

  test("uses only ports that containers open, by name", () => {
    const manifests = manifestsOf(name);
    for (const { spec } of allOf(manifests, "Service")) {
      const { selector, ports } = spec as ServiceSpec;
      const target = templatesOf(manifests).find(({ metadata }) =>
        selects(selector, metadata.labels),
      );
      const open = target?.spec.containers.flatMap((container) => container.ports ?? []) ?? [];
      for (const { port, targetPort } of ports) {
        expect(open).toContainEqual({ name: targetPort, containerPort: port });
      }
    }
    for (const container of templatesOf(manifests).flatMap(containersOf)) {
      const { startupProbe, livenessProbe, readinessProbe, ports = [] } = container;
      for (const probe of [startupProbe, livenessProbe, readinessProbe]) {
        if (probe === undefined) continue;
        expect(ports.map((port) => port.name)).toContain(probe.httpGet.port);
      }
    }
  });

  test("runs every container unprivileged, on a read-only root file system", () => {
    for (const template of templatesOf(manifestsOf(name))) {
      const { automountServiceAccountToken, securityContext } = template.spec;
      expect(automountServiceAccountToken).toBe(false);
      expect(securityContext).toMatchObject({
        runAsNonRoot: true,
        runAsUser: 1000,
        seccompProfile: { type: "RuntimeDefault" },
      });
      for (const container of containersOf(template)) {
        expect(container.securityContext).toEqual({
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ["ALL"] },
        });
        expect(container.resources?.limits?.["memory"]).toBeDefined();
      }
    }
  });

  test("uses a liveness probe that doesn't depend on other nodes", () => {
    const services = templatesOf(manifestsOf(name))
      .flatMap(({ spec }) => spec.containers)
      .filter(({ ports }) => ports !== undefined);
    expect(services.length).toBeGreaterThan(0);
    for (const { livenessProbe, startupProbe, readinessProbe } of services) {
      expect(livenessProbe?.httpGet.path).toBe("/livez");
      expect(startupProbe?.httpGet.path).toBe("/livez");
      expect(readinessProbe?.httpGet.path).toBe("/readyz");
    }
  });

  test("mounts only volumes that exist", () => {
    const manifests = manifestsOf(name);
    const claims = statefulSetOf(manifests).volumeClaimTemplates.map(({ metadata }) => metadata);
    for (const template of templatesOf(manifests)) {
      const volumes = [...(template.spec.volumes ?? []), ...claims].map((volume) => volume.name);
      const mounted = containersOf(template).flatMap(({ volumeMounts }) => volumeMounts ?? []);
      for (const mount of mounted) expect(volumes).toContain(mount.name);
      for (const { configMap } of template.spec.volumes ?? []) {
        if (configMap !== undefined) oneOf(manifests, "ConfigMap", configMap.name);
      }
    }
  });

  test("gives a node more time to stop than it needs", () => {
    const { spec } = statefulSetOf(manifestsOf(name)).template;
    expect(spec.terminationGracePeriodSeconds).toBeGreaterThanOrEqual(5 + 10 + 5);
  });
});

describe("the set of nodes", () => {
  test("has a headless service that also lists nodes that aren't ready", () => {
    const manifests = manifestsOf("defaults");
    const { serviceName } = statefulSetOf(manifests);
    const spec = oneOf(manifests, "Service", serviceName).spec as ServiceSpec;
    expect(spec.clusterIP).toBe("None");
    expect(spec.publishNotReadyAddresses).toBe(true);
    const clients = oneOf(manifests, "Service", "log-proglog").spec as ServiceSpec;
    expect(clients.publishNotReadyAddresses).toBeUndefined();
  });

  test("starts all nodes at once, because none is ready before there is a quorum", () => {
    expect(statefulSetOf(manifestsOf("defaults")).podManagementPolicy).toBe("Parallel");
  });

  test("gives each node its permanent name, and never tells it to form a cluster alone", () => {
    const [node] = statefulSetOf(manifestsOf("defaults")).template.spec.containers;
    const domain = "log-proglog-headless.default.svc.cluster.local";
    expect(node?.args).toEqual(["start"]);
    const environment = environmentOf(node);
    expect(environment).toMatchObject({
      PROGLOG_NODE_NAME: "$(POD_NAME)",
      PROGLOG_JOIN: `${domain}:8400`,
      PROGLOG_ADVERTISE_RPC_ADDR: `$(POD_NAME).${domain}:8400`,
      PROGLOG_ADVERTISE_HTTP_ADDR: `$(POD_NAME).${domain}:5000`,
    });
    expect(environment["PROGLOG_BOOTSTRAP"]).toBeUndefined();
  });

  test("passes options by their environment names, with all digits of large numbers", () => {
    const [node] = statefulSetOf(manifestsOf("everything")).template.spec.containers;
    expect(environmentOf(node)).toMatchObject({
      [environmentNameOf("segmentBytes")]: "67108864",
      [environmentNameOf("tailCacheBytes")]: "32MiB",
      [environmentNameOf("voters")]: "3",
      [environmentNameOf("logLevel")]: "debug",
    });
  });

  test.each([
    ["everything", "eu-1b"],
    ["defaults", undefined],
  ] as const)("with the values %s, gets the leader's zone %s", (values, zone) => {
    const [node] = statefulSetOf(manifestsOf(values)).template.spec.containers;
    expect(environmentOf(node)[environmentNameOf("leaderZone")]).toBe(zone);
  });

  test("gets its tags from the init container, which knows the zone of each pod", () => {
    const { initContainers, containers } = statefulSetOf(manifestsOf("everything")).template.spec;
    expect(environmentOf(initContainers?.[0])).toMatchObject({
      TAGS: "rack=7",
      ZONES: "eu-1a,eu-1b",
    });
    // This variable would override the options that the init container writes.
    expect(environmentOf(containers[0])).not.toHaveProperty([environmentNameOf("tag")]);
  });

  test("reads the access file from the given Secret, as the gateway does", () => {
    const manifests = manifestsOf("everything");
    const [node, gateway] = templatesOf(manifests).filter(({ metadata }) => metadata.labels);
    for (const template of [node, gateway]) {
      const container = template?.spec.containers[0];
      expect(environmentOf(container)["PROGLOG_ACCESS_FILE"]).toBe("/access/access.yaml");
      expect(container?.volumeMounts).toContainEqual({
        name: "access",
        mountPath: "/access",
        readOnly: true,
      });
      expect(template?.spec.volumes).toContainEqual(
        expect.objectContaining({ secret: expect.objectContaining({ secretName: "tokens" }) }),
      );
    }
    const [plain] = statefulSetOf(manifestsOf("defaults")).template.spec.containers;
    expect(environmentOf(plain)["PROGLOG_ACCESS_FILE"]).toBeUndefined();
  });

  test("has the same template for any number of replicas, so that scaling restarts no pod", async () => {
    const three = statefulSetOf(manifestsOf("defaults"));
    const five = statefulSetOf(await render("log", { replicas: 5 }));
    expect(five.template).toEqual(three.template);
  });

  test.each([
    ["1.33.4", "10"],
    ["1.33.4-eks-1", "10"],
    ["1.34.0", "5"],
  ])("on Kubernetes %s pauses for %s s before a node stops", async (version, pauseSeconds) => {
    const { spec } = statefulSetOf(await render("log", {}, version)).template;
    const [node] = spec.containers;
    expect(node?.lifecycle?.preStop?.exec.command.slice(2)).toEqual(["600", pauseSeconds]);
    expect(spec.terminationGracePeriodSeconds).toBe(600 + Number(pauseSeconds) + 20);
    // A process that hangs is killed much sooner.
    expect(node?.livenessProbe?.terminationGracePeriodSeconds).toBe(25);
  });

  test("waits for the quorum by default, even if an older chart's values are reused", () => {
    const waitIn = (name: string): string | undefined =>
      statefulSetOf(manifestsOf(name)).template.spec.containers[0]?.lifecycle?.preStop?.exec
        .command[2];
    expect(["nothing that can be left out", "everything"].map(waitIn)).toEqual(["600", "0"]);
  });

  test("gets more environment variables, as the gateway does", () => {
    const [node, gateway] = templatesOf(manifestsOf("everything"));
    for (const template of [node, gateway]) {
      expect(template?.spec.containers[0]?.env?.slice(-2)).toEqual(
        valueSets["everything"]?.["extraEnv"],
      );
    }
  });

  test("spreads its pods over hosts and zones if possible, or requires a host for each", () => {
    const termsOf = (name: string): unknown =>
      statefulSetOf(manifestsOf(name)).template.spec.affinity;
    const host = { topologyKey: "kubernetes.io/hostname" };
    const zone = { topologyKey: "topology.kubernetes.io/zone" };
    const preferred = "preferredDuringSchedulingIgnoredDuringExecution";
    const required = "requiredDuringSchedulingIgnoredDuringExecution";
    expect(termsOf("defaults")).toMatchObject({
      podAntiAffinity: { [preferred]: [{ podAffinityTerm: host }, { podAffinityTerm: zone }] },
    });
    expect(termsOf("five nodes and a gateway")).toMatchObject({
      podAntiAffinity: { [required]: [host], [preferred]: [{ podAffinityTerm: zone }] },
    });
    expect(termsOf("everything")).not.toHaveProperty("podAntiAffinity");
  });
});

describe("the network policies", () => {
  test("cover nodes and gateways, and let the gateways' clients reach only the gateways", () => {
    const manifests = manifestsOf("everything");
    const policies = allOf(manifests, "NetworkPolicy").map(({ spec }) => spec as PolicySpec);
    const [node, gateway] = templatesOf(manifests).map(({ metadata }) =>
      policies
        .filter(({ podSelector }) => selects(podSelector.matchLabels, metadata.labels))
        .flatMap(({ ingress }) => ingress.flatMap(({ from }) => from)),
    );
    const release = { "app.kubernetes.io/name": "log", "app.kubernetes.io/instance": "log" };
    const both = [release, { app: "till" }].map((matchLabels) => ({
      podSelector: { matchLabels },
    }));
    expect(node).toEqual(both);
    expect(gateway).toEqual([...both, { ipBlock: { cidr: "192.0.2.0/24" } }]);
  });
});

describe("the port for Kafka's clients", () => {
  test("doesn't exist by default", () => {
    expect(JSON.stringify(manifestsOf("defaults"))).not.toMatch(/kafka_addr|"kafka"|9092/i);
  });

  test("is advertised under each pod's name, and open in the nodes' Services and policy", () => {
    const manifests = manifestsOf("everything");
    const [node] = statefulSetOf(manifests).template.spec.containers;
    expect(environmentOf(node)).toMatchObject({
      PROGLOG_KAFKA_ADDR: "[::]:9092",
      PROGLOG_ADVERTISE_KAFKA_ADDR: "$(POD_NAME).orders-headless.default.svc.example:9092",
    });
    const services = allOf(manifests, "Service").filter(({ spec }) =>
      (spec as ServiceSpec).ports.some(({ port }) => port === 9092),
    );
    expect(services.map(({ metadata }) => metadata.name)).toEqual(["orders-headless", "orders"]);
    const policies = allOf(manifests, "NetworkPolicy").map(({ spec }) => spec as PolicySpec);
    expect(policies.map(({ ingress }) => ingress[0]?.ports)).toEqual([
      [{ port: "http" }, { port: "grpc" }, { port: "kafka" }],
      [{ port: "http" }],
    ]);
  });
});

describe("the bucket", () => {
  const namesIn = (pods: unknown) =>
    JSON.stringify(pods).match(/AWS_\w+|\w*(BUCKET|BACKUP|EXTRA_CA)\w*|bucket/g) ?? [];
  const accountsOf = (manifests: readonly Manifest[]) =>
    templatesOf(manifests).map(({ spec }) => Reflect.get(spec, "serviceAccountName") as unknown);

  test("changes no pod unless it has an address", async () => {
    const bucket = { region: "garage", credentialsSecret: "keys", caSecret: "authority" };
    expect(await render("log", { bucket })).toEqual(manifestsOf("defaults"));
    expect(namesIn(templatesOf(manifestsOf("defaults")))).toEqual([]);
  });

  test("gives its options and credentials to the nodes, and to no other container", () => {
    const [nodes, ...others] = templatesOf(manifestsOf("everything"));
    const node = nodes?.spec.containers[0];
    expect(environmentOf(node)).toMatchObject({
      PROGLOG_BUCKET: "s3://logs/orders",
      PROGLOG_BUCKET_ENDPOINT: "https://garage.example:3900",
      PROGLOG_BUCKET_REGION: "garage",
      PROGLOG_BUCKET_VIRTUAL_HOSTED: "true",
      PROGLOG_BUCKET_CACHE_BYTES: "134217728",
      PROGLOG_BUCKET_BYTES_PER_SECOND: "32MiB",
      PROGLOG_BACKUP_INTERVAL_MS: "10s",
      PROGLOG_BACKUP_KEEP_MS: "0",
      NODE_EXTRA_CA_CERTS: "/bucket/ca.crt",
    });
    const ofBucket = optionKeys.filter((key) => /^(bucket|backup)/.test(key));
    expect(namesIn(node)).toEqual(expect.arrayContaining(ofBucket.map(environmentNameOf)));
    const keys = {
      AWS_ACCESS_KEY_ID: false,
      AWS_SECRET_ACCESS_KEY: false,
      AWS_SESSION_TOKEN: true,
    };
    for (const [key, optional] of Object.entries(keys)) {
      const valueFrom = { secretKeyRef: { name: "keys", key, optional } };
      expect(node?.env).toContainEqual({ name: key, valueFrom });
    }
    expect(others).toHaveLength(2);
    expect(namesIn([others, nodes?.spec.initContainers])).toEqual([]);
  });

  test("gives its role only to the nodes, and sets no keys that would hide the role", () => {
    const manifests = manifestsOf("a role for the bucket");
    const accounts = allOf(manifests, "ServiceAccount").map(({ metadata }) => metadata);
    expect(accounts.map(({ name }) => name)).toEqual(["log-proglog", "log-proglog-client"]);
    expect(accounts.map((one) => JSON.stringify(one).includes("role-arn"))).toEqual([true, false]);
    expect(accountsOf(manifests)).toEqual([
      "log-proglog",
      "log-proglog-client",
      "log-proglog-client",
    ]);
    expect(namesIn(templatesOf(manifests))).toEqual(["PROGLOG_BUCKET"]);
  });

  test.each([
    ["", "default"],
    ["plain", "plain"],
  ])("with an existing account, and %j for the gateways, gives them %s", async (given, name) => {
    const manifests = await render("log", {
      "bucket.address": "s3://logs",
      serviceAccount: { create: false, name: "role" },
      gateway: { enabled: true, serviceAccountName: given },
    });
    expect(accountsOf(manifests)).toEqual(["role", name, name]);
  });

  test("can be reached through the network policies", () => {
    const policies = allOf(manifestsOf("everything"), "NetworkPolicy").map(({ spec }) => spec);
    expect(policies).toMatchObject([{ policyTypes: ["Ingress"] }, { policyTypes: ["Ingress"] }]);
  });

  test("can't be set under options, which the gateways get too", async () => {
    const rendering = render("log", { "options.bucket": "s3://logs" });
    await expect(rendering).rejects.toThrow("options.bucket: set bucket.address instead");
  });
});

describe("monitoring", () => {
  test("is off by default", () => {
    const kinds = manifestsOf("defaults").map(({ kind }) => kind);
    expect(kinds).not.toContain("ServiceMonitor");
    expect(kinds).not.toContain("PrometheusRule");
    expect(JSON.stringify(manifestsOf("defaults"))).not.toContain("grafana");
  });

  test("finds every node once, ready or not, and every gateway", () => {
    const manifests = manifestsOf("everything");
    const found = allOf(manifests, "ServiceMonitor").map(({ spec }) => {
      const { matchLabels } = (spec as MonitorSpec).selector;
      const services = allOf(manifests, "Service").filter(({ metadata }) =>
        selects(matchLabels, metadata.labels ?? {}),
      );
      return services.map(({ metadata }) => metadata.name);
    });
    expect(found).toEqual([["orders-headless"], ["orders-gateway"]]);
  });

  test("gives Prometheus a token, and its own certificate", () => {
    const [monitor] = allOf(manifestsOf("everything"), "ServiceMonitor");
    expect((monitor?.spec as MonitorSpec).endpoints).toEqual([
      expect.objectContaining({
        scheme: "https",
        tlsConfig: {
          serverName: "node.proglog",
          ca: { secret: { name: "certificate", key: "ca.crt" } },
          cert: { secret: { name: "prometheus", key: "tls.crt" } },
          keySecret: { name: "prometheus", key: "tls.key" },
        },
        authorization: { credentials: { name: "tokens", key: "token" } },
      }),
    ]);
    expect(monitor?.metadata.labels).toMatchObject({ release: "prometheus" });
  });

  test("refuses nodes that Prometheus couldn't read", async () => {
    const values = { "tls.secretName": "certificate", "monitoring.serviceMonitor.enabled": true };
    await expect(render("log", values)).rejects.toThrow("set certificateSecret or accessSecret");
  });

  test("has the alerts, with whole links, and the dashboard", () => {
    const manifests = manifestsOf("everything");
    const { groups } = oneOf(manifests, "PrometheusRule").spec as RuleSpec;
    const rules = groups.flatMap((group) => group.rules);
    const linked = alertRules.map(({ annotations, ...rule }) => {
      const runbook = `https://git.example/proglog/${annotations.runbook_url}`;
      return { ...rule, annotations: { ...annotations, runbook_url: runbook } };
    });
    expect(rules).toEqual(linked);
    const { data } = oneOf(manifests, "ConfigMap", "orders-dashboard") as {
      readonly data?: Readonly<Record<string, string>>;
    };
    expect(data?.["proglog.json"]).toBe(read("deploy/grafana/proglog.json"));
  });
});

describe("the access file", () => {
  test("is mounted with its key sets, and without subPath, which would hide changes", () => {
    const servers = templatesOf(manifestsOf("everything")).filter(
      ({ spec }) => environmentNameOf("accessFile") in environmentOf(spec.containers[0]),
    );
    expect(servers).toHaveLength(2);
    for (const { spec } of servers) {
      const mount = { name: "access", mountPath: "/access", readOnly: true };
      expect(spec.containers[0]?.volumeMounts).toContainEqual(mount);
      const secret = spec.volumes?.find(({ name }) => name === "access")?.secret;
      expect([secret?.secretName, secret?.items]).toEqual(["tokens", undefined]);
    }
  });
});

describe("TLS", () => {
  const withTls = {
    everything: "certificate",
    "a certificate and plain text": "certificate",
    "a certificate from cert-manager": "log-proglog-tls",
  };

  test.each(Object.entries(withTls))(
    "with %s gives nodes, gateways and the test pod the Secret %s",
    (name, secretName) => {
      const templates = templatesOf(manifestsOf(name));
      expect(templates).toHaveLength(3);
      for (const { spec } of templates) {
        expect(environmentOf(spec.containers[0])).toMatchObject({
          [environmentNameOf("tls")]: name.includes("plain") ? "accept" : "require",
          [environmentNameOf("tlsCert")]: "/tls/tls.crt",
          [environmentNameOf("tlsKey")]: "/tls/tls.key",
          [environmentNameOf("tlsCa")]: "/tls/ca.crt",
        });
        const mount = { name: "tls", mountPath: "/tls", readOnly: true };
        expect(spec.containers[0]?.volumeMounts).toContainEqual(mount);
        const secret = spec.volumes?.find((volume) => volume.name === "tls")?.secret;
        expect(secret?.secretName).toBe(secretName);
        expect(secret?.items?.map(({ path }) => path)).toEqual(["tls.crt", "tls.key", "ca.crt"]);
      }
    },
  );

  test("is off without a certificate", () => {
    for (const name of ["defaults", "nothing that can be left out"]) {
      const text = JSON.stringify(manifestsOf(name));
      expect(text).not.toContain('"name":"PROGLOG_TLS');
      expect(text).not.toContain("/tls");
    }
  });

  // A values file with `mode: off` gives false.
  test.each(["off", false])(
    "is off with the mode %j, whatever certificate is named",
    async (mode) => {
      const tls = { mode, secretName: "certificate", issuerRef: { name: "authority" } };
      const text = JSON.stringify(await render("log", { tls, "gateway.enabled": true }));
      expect(text).not.toMatch(/"name":"PROGLOG_TLS|"\/tls|"Certificate"/);
    },
  );

  test("lets the first pod trust only nodes with a certificate, unless nodes may speak plain text", () => {
    const authorityIn = (name: string): string | undefined => {
      const [formation] = statefulSetOf(manifestsOf(name)).template.spec.initContainers ?? [];
      return environmentOf(formation)["CA_FILE"];
    };
    expect(authorityIn("everything")).toBe("/tls/ca.crt");
    expect(authorityIn("a certificate and plain text")).toBeUndefined();
    expect(authorityIn("defaults")).toBeUndefined();
  });

  test("tells load balancers the protocol of each port", () => {
    const protocolsIn = (name: string): string[] => {
      const services = allOf(manifestsOf(name), "Service").map(({ spec }) => spec as ServiceSpec);
      const all = services.flatMap(({ ports }) => ports.map((port) => port.appProtocol));
      return [...new Set(all)].sort();
    };
    expect(protocolsIn("defaults")).toEqual(["http", "kubernetes.io/h2c"]);
    expect(protocolsIn("a certificate and plain text")).toEqual(["http", "kubernetes.io/h2c"]);
    expect(protocolsIn("a certificate from cert-manager")).toEqual(["https"]);
  });

  test("requests a certificate for every name of the pods and Services", () => {
    const manifests = manifestsOf("a certificate from cert-manager");
    const { dnsNames, ...spec } = oneOf(manifests, "Certificate").spec as CertificateSpec;
    expect(spec).toMatchObject({
      secretName: "log-proglog-tls",
      issuerRef: { name: "authority", kind: "ClusterIssuer" },
      usages: expect.arrayContaining(["server auth", "client auth"]),
    });
    const pod = environmentOf(statefulSetOf(manifests).template.spec.containers[0]);
    const advertised = pod["PROGLOG_ADVERTISE_HTTP_ADDR"]?.replace("$(POD_NAME)", "log-proglog-11");
    const services = allOf(manifests, "Service").map(({ metadata }) => metadata.name);
    expect(services).toHaveLength(3);
    const hosts = services.flatMap((service) => [
      service,
      `${service}.default`,
      `${service}.default.svc`,
      `${service}.default.svc.example`,
    ]);
    const others = ["node.proglog", "localhost", "log.example.com"];
    for (const host of [advertised?.replace(":5000", ""), ...hosts, ...others]) {
      const anyPod = host?.replace(/^[^.]+/, "*");
      expect(dnsNames.some((name) => name === host || name === anyPod)).toBe(true);
    }
  });

  test("explains after an install how to reach the nodes", async () => {
    const flags = valueFlags({ ...open, "tls.secretName": "certificate", "tls.mode": "accept" });
    const words = ["install", "log", chartDirectory, "--dry-run=client", ...flags];
    const { output } = await helm(...words);
    const notes = output.slice(output.indexOf("NOTES:"));
    expect(notes).toContain("proglog.js produce hello");
    expect(notes).toContain("https://log-proglog.default:5000");
    expect(notes).toContain("ca.crt from the Secret certificate");
    expect(notes).toContain("plain text still works");
  });
});

describe("the disruption budget", () => {
  const budgetFor = async (values: Record<string, unknown>): Promise<number | undefined> => {
    const [budget] = allOf(await render("log", values), "PodDisruptionBudget");
    return (budget?.spec as BudgetSpec | undefined)?.maxUnavailable;
  };

  test("allows one missing pod, and doesn't exist if no pod may be missing", async () => {
    expect(await budgetFor({ replicas: 3 })).toBe(1);
    expect(await budgetFor({ replicas: 5 })).toBe(1);
    expect(await budgetFor({ replicas: 1 })).toBeUndefined();
    expect(await budgetFor({ replicas: 2 })).toBeUndefined();
  });

  test.each([
    [3, 5, 1],
    [4, 5, 1],
    [5, 5, 2],
    [9, 5, 2],
    [9, 9, 4],
    [5, 3, 1],
  ])(
    "with %i nodes and at most %i voters lets at most %i pods be missing",
    async (replicas, voters, most) => {
      const values = { replicas, "options.voters": voters };
      expect(await budgetFor({ ...values, "podDisruptionBudget.maxUnavailable": most })).toBe(most);
      const more = { ...values, "podDisruptionBudget.maxUnavailable": most + 1 };
      await expect(budgetFor(more)).rejects.toThrow(/would leave no quorum|maximum/);
    },
  );
});

describe("values", () => {
  test.each([
    ["no nodes", { replicas: 0 }],
    ["a misspelt value", { replicaCount: 3 }],
    ["a misspelt option", { "options.voter": 3 }],
    ["an option that the chart sets", { "options.dataDir": "/tmp" }],
    ["a volume that several nodes write", { "persistence.accessModes": ["ReadWriteMany"] }],
    ["a size with an invalid unit", { "persistence.size": "10 gigabytes" }],
    ["a bucket without s3://", { "bucket.address": "logs/orders" }],
    ["a bucket's option out of its range", { "bucket.cacheBytes": 1 }],
    ["an issuer without a name", { "tls.issuerRef.kind": "ClusterIssuer" }],
  ])("refuses %s", async (_what, values) => {
    await expect(render("log", values)).rejects.toThrow(/values don't meet the specifications/);
  });

  test("can't override a variable of proglog", async () => {
    const rendering = render("log", { extraEnv: [{ name: "PROGLOG_BOOTSTRAP", value: "true" }] });
    await expect(rendering).rejects.toThrow("extraEnv: PROGLOG_BOOTSTRAP");
  });

  test("can't ask for TLS without a certificate", async () => {
    const rendering = render("log", { "tls.mode": "require" });
    await expect(rendering).rejects.toThrow("set tls.secretName or tls.issuerRef");
  });

  test("include every option of a node except those that the chart sets", () => {
    const schema = JSON.parse(readFileSync(join(chartDirectory, "values.schema.json"), "utf8"));
    const ours = ["nodeName", "dataDir", "httpAddr", "rpcAddr", "advertiseHttpAddr"];
    const formation = ["formation", "formationSettleMs"];
    // A rolling update stops pods that will return, so they must not leave the cluster.
    const stopping = ["leaveOnTerminate"];
    const more = ["advertiseRpcAddr", "join", "bootstrap", "config", "accessFile", "probeAddr"];
    const tls = ["tls", "tlsCert", "tlsKey", "tlsCa", "allowUnauthenticated"];
    const kafka = ["kafkaAddr", "advertiseKafkaAddr"];
    // Each pod has a volume of its own, so pods need no slots.
    const slots = ["slotsDir"];
    // gRPC clients use the nodes' Service.
    const proxy = ["rpcProxyAddr"];
    const own = new Set([ours, more, kafka, formation, stopping, tls, slots, proxy].flat());
    expect(Object.keys(schema.properties.options.properties).sort()).toEqual(
      optionKeys.filter((key) => !own.has(key)).sort(),
    );
  });

  test("are all in the schema", () => {
    const schema = JSON.parse(readFileSync(join(chartDirectory, "values.schema.json"), "utf8"));
    const text = readFileSync(join(chartDirectory, "values.yaml"), "utf8");
    const names = [...text.matchAll(/^([a-zA-Z]+):/gm)].map((found) => found[1]);
    expect(["global", ...names].sort()).toEqual(Object.keys(schema.properties).sort());
  });
});

describe("the chart", () => {
  test("has the package's version", () => {
    const { version } = JSON.parse(
      readFileSync(join(chartDirectory, "../../../package.json"), "utf8"),
    ) as { version: string };
    const chart = readFileSync(join(chartDirectory, "Chart.yaml"), "utf8");
    expect(chart).toContain(`\nappVersion: "${version}"\n`);
  });

  test("explains after an install how to write, read and scale down", async () => {
    const words = ["install", "log", chartDirectory, "--dry-run=client", ...valueFlags(open)];
    const { code, output } = await helm(...words);
    expect(code).toBe(0);
    const notes = output.slice(output.indexOf("NOTES:"));
    expect(notes).toContain("port-forward service/log-proglog 5000:5000");
    expect(notes).toContain("members remove log-proglog-2");
    expect(notes).toContain("See tls, accessSecret and networkPolicy");
  });
});

describe("a release without access settings", () => {
  const closed = { allowUnauthenticated: false };
  const nodeOf = async (values: Readonly<Record<string, unknown>>) =>
    environmentOf(statefulSetOf(await render("log", values)).template.spec.containers[0]);

  test.each([
    {},
    { "networkPolicy.enabled": true },
    { "tls.secretName": "a", "tls.mode": "accept" },
  ])("is refused with %j", async (values) => {
    await expect(render("log", { ...closed, ...values })).rejects.toThrow("allowUnauthenticated");
  });

  test.each([{ accessSecret: "a" }, { "tls.secretName": "a" }])(
    "isn't one with %j",
    async (values) => {
      expect(await nodeOf({ ...closed, ...values })).not.toHaveProperty(
        "PROGLOG_ALLOW_UNAUTHENTICATED",
      );
    },
  );

  test("answers to the names of its Services and pods, and to the allowed ones", async () => {
    const env = await nodeOf({ clusterDomain: "k8s.example", "options.allowHost": "a.example" });
    expect(env["PROGLOG_ALLOW_UNAUTHENTICATED"]).toBe("true");
    const allowed = parseOption("allowHost", env["PROGLOG_ALLOW_HOST"], "allowHost");
    const own = [
      "log-proglog",
      "log-proglog-gateway",
      "log-proglog-0.log-proglog-headless",
    ].flatMap((name) => [`${name}.default`, `${name}.default.svc.k8s.example`]);
    const names = [...own, "log-proglog-0.log-proglog-headless", "a.example", "b.example"];
    expect(names.filter((name) => hostRefusal(name, allowed) !== undefined)).toEqual(["b.example"]);
  });
});

/**
 * Objects of the Kubernetes API, as far as the tests read them.
 *
 * The types cover what the chart's objects have, not everything that the API allows.
 */

export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Metadata;
  readonly spec?: unknown;
  readonly data?: Readonly<Record<string, string>>;
}

export interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string | number };
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
  readonly terminationGracePeriodSeconds?: number;
}

export interface EnvironmentVariable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath: string };
    readonly secretKeyRef?: { readonly name: string; readonly key: string };
  };
}

export interface ContainerPort {
  readonly name: string;
  readonly containerPort: number;
}

export interface Resources {
  readonly requests?: Readonly<Record<string, string>>;
  readonly limits?: Readonly<Record<string, string>>;
}

export interface Container {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly EnvironmentVariable[];
  readonly ports?: readonly ContainerPort[];
  readonly startupProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly lifecycle?: { readonly preStop?: { readonly exec: { readonly command: string[] } } };
  readonly securityContext: {
    readonly allowPrivilegeEscalation: boolean;
    readonly readOnlyRootFilesystem: boolean;
    readonly capabilities: { readonly drop: readonly string[] };
  };
  readonly resources?: Resources;
  readonly volumeMounts?: readonly {
    readonly name: string;
    readonly mountPath: string;
    readonly readOnly?: boolean;
  }[];
}

export interface Volume {
  readonly name: string;
  readonly configMap?: { readonly name: string };
  readonly emptyDir?: object;
  readonly persistentVolumeClaim?: { readonly claimName: string };
  readonly secret?: {
    readonly secretName: string;
    readonly items?: readonly { readonly key: string; readonly path: string }[];
  };
}

export interface PodSpec {
  readonly automountServiceAccountToken: boolean;
  readonly terminationGracePeriodSeconds?: number;
  readonly securityContext: {
    readonly runAsNonRoot: boolean;
    readonly runAsUser: number;
    readonly runAsGroup: number;
    readonly fsGroup: number;
    readonly seccompProfile: { readonly type: string };
  };
  readonly initContainers?: readonly Container[];
  readonly containers: readonly Container[];
  readonly volumes?: readonly Volume[];
  readonly affinity?: unknown;
  readonly restartPolicy?: string;
  readonly nodeName?: string;
  readonly subdomain?: string;
}

export interface PodTemplate {
  readonly metadata: Omit<Metadata, "name">;
  readonly spec: PodSpec;
}

/** An object as the API server returns it. */
export interface Stored<Spec = unknown, Status = unknown> {
  readonly metadata: Metadata & {
    readonly uid: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
  };
  readonly spec: Spec;
  readonly status: Status;
  readonly data?: Readonly<Record<string, string>>;
}

export type StoredPod = Stored<
  PodSpec,
  {
    readonly phase: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  }
>;

export interface Selector {
  readonly matchLabels: Readonly<Record<string, string>>;
}

export interface StatefulSetSpec {
  readonly replicas: number;
  readonly serviceName: string;
  readonly podManagementPolicy: string;
  readonly minReadySeconds: number;
  readonly selector: Selector;
  readonly template: PodTemplate;
  readonly volumeClaimTemplates: readonly { readonly metadata: Metadata }[];
}

export interface StatefulSetStatus {
  readonly observedGeneration?: number;
  readonly replicas: number;
  readonly updatedReplicas?: number;
  readonly availableReplicas?: number;
}

export interface ServiceSpec {
  readonly clusterIP?: string;
  readonly publishNotReadyAddresses?: boolean;
  readonly selector: Readonly<Record<string, string>>;
  readonly ports: readonly {
    readonly name: string;
    readonly port: number;
    readonly targetPort: string;
    readonly appProtocol: string;
  }[];
}

/** The spec of a Certificate, a kind that cert-manager adds to the API. */
export interface CertificateSpec {
  readonly secretName: string;
  readonly dnsNames: readonly string[];
}

export interface BudgetSpec {
  readonly maxUnavailable: number;
  readonly selector: Selector;
}

/** All objects of a kind. */
export function allOf(manifests: readonly Manifest[], kind: string): Manifest[] {
  return manifests.filter((manifest) => manifest.kind === kind);
}

/** The only object of a kind, or the one with this name. */
export function oneOf(manifests: readonly Manifest[], kind: string, name?: string): Manifest {
  const found = allOf(manifests, kind).filter(
    ({ metadata }) => name === undefined || metadata.name === name,
  );
  const [only] = found;
  if (only === undefined || found.length > 1) {
    throw new Error(`found ${found.length} of ${kind} ${name ?? ""}, expected one`);
  }
  return only;
}

export function statefulSetOf(manifests: readonly Manifest[]): StatefulSetSpec {
  return oneOf(manifests, "StatefulSet").spec as StatefulSetSpec;
}

/** True if an object with these labels is selected. */
export function selects(
  selector: Readonly<Record<string, string>>,
  labels: Readonly<Record<string, string>> = {},
): boolean {
  return Object.entries(selector).every(([key, value]) => labels[key] === value);
}

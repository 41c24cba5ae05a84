import { goQuote } from '../../../../engine/go/goQuote.ts';
import { takes, typed } from '../../../../engine/go/template/templateValues.ts';
import type { Invocation } from '../../../kubectl/cli/Command.ts';
import type { Flags } from '../../../../engine/kubectl/cli/flags.ts';
import { learnKinds, everyKind } from '../../../kubectl/resources/customKinds.ts';
import { apiVersionOf } from '../../../../engine/api/Kind.ts';
import { textAt } from '../../../kubectl/print/read.ts';

/** What a chart learns about the cluster. */
export interface Capabilities {
  readonly kubeVersion: string;
  readonly apiVersions: readonly string[];
}

/** The version of Helm that is modelled. */
export const HELM_VERSION = 'v4.2.0';

/** The groups of client-go 1.36 with their versions; `~` stands for `.k8s.io`. */
const BUILT_IN = `admissionregistration~ 1 1alpha1 1beta1, internal.apiserver~ 1alpha1, apps 1 1beta1 1beta2,
  authentication~ 1 1alpha1 1beta1, authorization~ 1 1beta1, autoscaling 1 2, batch 1 1beta1,
  certificates~ 1 1beta1 1alpha1, coordination~ 1alpha2 1beta1 1, discovery~ 1 1beta1, events~ 1 1beta1,
  extensions 1beta1, flowcontrol.apiserver~ 1 1beta1 1beta2 1beta3, networking~ 1 1beta1,
  node~ 1 1alpha1 1beta1, policy 1 1beta1, rbac.authorization~ 1 1beta1 1alpha1,
  resource~ 1 1beta2 1beta1 1alpha3, scheduling~ 1alpha2 1beta1 1, storage~ 1beta1 1 1alpha1,
  storagemigration~ 1beta1, apiextensions~ 1beta1 1`;

/** Returns what Helm assumes without a cluster: versions of groups, also removed ones, and no kinds. */
export function assumedCapabilities(flags: Flags): Capabilities {
  const given = flags.text('kube-version') || '1.36.0';
  if (!/^v?(?:0|[1-9]\d*)\.\d/.test(given))
    throw new Error(
      `invalid kube version '${given}': could not parse ${goQuote(given)} as version`,
    );
  const builtIn = BUILT_IN.split(/,\s+/).flatMap((row) => {
    const [group = '', ...versions] = row.replace('~', '.k8s.io').split(' ');
    return versions.map((version) => `${group}/v${version}`);
  });
  const apiVersions = ['v1', ...builtIn, ...flags.list('api-versions')];
  return { kubeVersion: given.replace(/^v?/, 'v'), apiVersions };
}

/** Asks the API server for its version, and for its groups with their kinds. */
export async function clusterCapabilities({ client }: Invocation): Promise<Capabilities> {
  const kubeVersion = textAt(await client.ask({ method: 'GET', path: '/version' }), 'gitVersion');
  await learnKinds(client);
  const names = everyKind().flatMap((k) => [apiVersionOf(k), `${apiVersionOf(k)}/${k.kind}`]);
  return { kubeVersion, apiVersions: [...new Set(names)] };
}

/** Returns the version without a suffix such as `-gke.1`. */
export function plainVersion({ kubeVersion }: Capabilities): string {
  return /^v\d+(?:\.\d+)*/.exec(kubeVersion)![0];
}

/** Returns `.Capabilities`. */
export function capabilitiesObject(capabilities: Capabilities): object {
  const { kubeVersion: Version, apiVersions } = capabilities;
  const normalized = plainVersion(capabilities);
  const [Major, Minor] = normalized.slice(1).split('.');
  const methods = { GitVersion: takes('', () => Version), String: takes('', () => normalized) };
  const KubeVersion = typed(
    { Version, normalized, Major, Minor },
    {
      name: 'common.KubeVersion',
      kind: 'struct',
      methods,
      printed: normalized,
      json: { Version, Major, Minor },
    },
  );
  const Has = takes('string', (wanted: string) => apiVersions.includes(wanted));
  const APIVersions = typed([...apiVersions], {
    name: 'common.VersionSet',
    zero: '',
    methods: { Has },
  });
  const HelmVersion = typed(
    {
      Version: HELM_VERSION,
      GitCommit: '',
      GitTreeState: 'clean',
      GoVersion: 'go1.26.3',
      KubeClientVersion: 'v1.36',
    },
    { name: 'version.BuildInfo', kind: 'struct' },
  );
  return typed(
    { KubeVersion, APIVersions, HelmVersion },
    { name: '*common.Capabilities', kind: 'ptr', lacks: 'Copy' },
  );
}

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { programPath } from '../common/programs.ts';
import type { Served } from './served.ts';
import { runSuiteProgram, withServed } from './served.ts';
import type { SpecResult, Suite } from './Suite.ts';

/** The specs that run on one cluster. */
interface Part {
  /** A label filter of Ginkgo. */
  readonly labels: string;
  readonly processes: number;
}

/** What is read of Ginkgo's JSON report. */
interface SpecReport {
  readonly LeafNodeType: string;
  readonly ContainerHierarchyTexts: readonly string[] | null;
  readonly LeafNodeText: string;
  readonly State: string;
  readonly Failure?: { readonly Message: string };
}

function resultOf(spec: SpecReport): SpecResult {
  const name = [...(spec.ContainerHierarchyTexts ?? []), spec.LeafNodeText].join(' ');
  const group = /\[(sig-[\w-]+)\]/.exec(name)?.[1] ?? spec.LeafNodeType;
  if (spec.State === 'passed') return { name, group };
  return { name, group, failure: spec.Failure?.Message ?? spec.State };
}

/** A spec that skips itself counts as failed, and so does a failed set-up of the suite. */
function isCounted(spec: SpecReport): boolean {
  if (spec.State === 'skipped') return spec.Failure !== undefined;
  return spec.LeafNodeType === 'It' || spec.State !== 'passed';
}

async function runPart(served: Served, part: Part, focus: string): Promise<readonly SpecResult[]> {
  const report = join(served.folder, 'report.json');
  await runSuiteProgram(served, programPath('ginkgo'), [
    `--procs=${part.processes}`,
    `--label-filter=${part.labels}`,
    `--focus=${focus}`,
    `--json-report=${report}`,
    '--seed=1',
    '--no-color',
    '--timeout=3h',
    programPath('e2e.test'),
    '--',
    `--kubeconfig=${served.kubeconfig}`,
    `--kubectl-path=${programPath('kubectl')}`,
    '--provider=skeleton',
    '--allowed-not-ready-nodes=-1',
    '--dump-logs-on-failure=false',
    '--disable-log-dump',
  ]);
  const [suite] = JSON.parse(readFileSync(report, 'utf8')) as [{ SpecReports: SpecReport[] }];
  return suite.SpecReports.filter(isCounted).map(resultOf);
}

/** The parts run at the same time, because specs mostly wait. */
function ginkgoSuite(parts: readonly Part[], flags: readonly string[] = []): Suite {
  return {
    programs: ['ginkgo', 'e2e.test', 'kubectl'],
    async run(work, focus) {
      const runs = parts.map((part) => withServed(work, flags, (s) => runPart(s, part, focus)));
      return (await Promise.all(runs)).flat();
    },
  };
}

/** Kubernetes' conformance specs. Those marked Serial need a cluster for themselves. */
export const KUBERNETES: Suite = {
  ...ginkgoSuite([
    { labels: 'Conformance && !Serial', processes: 10 },
    { labels: 'Conformance && Serial && sig-scheduling', processes: 1 },
    { labels: 'Conformance && Serial && !sig-scheduling', processes: 1 },
  ]),
  // They need a conversion webhook, or a second API server.
  notModelled: /CustomResource(?:ConversionWebhook|FieldSelectors)|\] Aggregator /,
};

/** Kubernetes' specs on NetworkPolicy. */
export const POLICIES: Suite = ginkgoSuite(
  [{ labels: 'Feature:NetworkPolicy && !Feature:SCTPConnectivity', processes: 3 }],
  ['--speed', '5'],
);

import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import type { ChartFiles } from '../chart/chartFiles.ts';
import HELPERS from './helpers.txt?raw';
import INGRESS_NGINX from './ingress-nginx.txt?raw';
import METRICS_SERVER from './metrics-server.txt?raw';
import MYSQL from './mysql.txt?raw';
import NGINX from './nginx.txt?raw';
import STARTER from './starter.txt?raw';
import STORAGE from './storage.txt?raw';
import WEBSITE from './website.txt?raw';
import WORDPRESS from './wordpress.txt?raw';
import { compareVersions, parseVersion } from '../functions/semverCompare.ts';

/** A small chart that takes the place of a published one, and shares the names of its values. */
export interface BuiltInChart {
  readonly name: string;
  readonly description: string;
  /** The repositories in which the published chart is found. */
  readonly addresses: readonly string[];
  /** The version of the application for each version of the chart, newest first. */
  readonly versions: Readonly<Record<string, string>>;
  readonly parts: readonly string[];
}

/** The annotation of Chart.yaml that holds a built-in chart's name, also in a pulled copy. */
export const BUILT_IN_MARK = 'kubarium/built-in';

/** The address of the archived `stable` repository. */
export const STABLE = 'https://charts.helm.sh/stable';

/** The addresses of Bitnami's repository. */
export const BITNAMI = [
  'https://charts.bitnami.com/bitnami',
  'https://repo.broadcom.com/bitnami-files',
  'oci://registry-1.docker.io/bitnamicharts',
  'oci://docker.io/bitnamicharts',
];

/** The charts that repositories have here. */
export const BUILT_IN_CHARTS: readonly BuiltInChart[] = [
  {
    name: 'ingress-nginx',
    description: 'An Ingress controller',
    addresses: ['https://kubernetes.github.io/ingress-nginx'],
    versions: { '4.15.1': '1.15.1', '4.14.0': '1.14.0', '4.13.0': '1.13.0' },
    parts: [INGRESS_NGINX],
  },
  {
    name: 'metrics-server',
    description: 'Measures CPU and memory usage',
    addresses: ['https://kubernetes-sigs.github.io/metrics-server', STABLE],
    versions: { '3.13.1': '0.8.1', '3.13.0': '0.8.0', '3.12.2': '0.7.2' },
    parts: [METRICS_SERVER],
  },
  {
    name: 'mysql',
    description: 'A database with a volume',
    addresses: [...BITNAMI, STABLE],
    versions: { '1.2.0': '8.4.6', '1.1.0': '8.4.5', '1.0.0': '8.4.4' },
    parts: [STORAGE, MYSQL],
  },
  {
    name: 'nginx',
    description: 'A web server',
    addresses: [...BITNAMI, 'https://charts.example.com'],
    versions: { '1.2.0': '1.29.1', '1.1.0': '1.28.0', '1.0.0': '1.27.5' },
    parts: [NGINX, WEBSITE],
  },
  {
    name: 'wordpress',
    description: 'A blog with its database',
    addresses: [...BITNAMI, STABLE],
    versions: { '1.2.0': '6.8.2', '1.1.0': '6.7.2', '1.0.0': '6.6.2' },
    parts: [STORAGE, WORDPRESS, WEBSITE],
  },
];

/** In a part, `== PATH` begins or continues a file, and `CHART` is replaced with the chart's name. */
function assemble(name: string, parts: readonly string[]): Map<string, string> {
  const files = new Map<string, string>();
  for (const section of parts.join('').split(/^== /m).slice(1)) {
    const [path = '', text = ''] = section.split(/\n(.*)/s);
    files.set(path, (files.get(path) ?? '') + text.split('CHART').join(name));
  }
  return files;
}

/** Returns the files of `helm create`. */
export function starterFiles(name: string): ChartFiles {
  return assemble(name, [HELPERS, STARTER]);
}

/** Returns the newest of a chart's own versions that is not above `version`, or else its oldest. */
function nearestVersion(versions: readonly string[], version: string): string {
  const wanted = parseVersion(version);
  return (
    versions.find((own) => compareVersions(parseVersion(own), wanted) <= 0) ?? versions.at(-1)!
  );
}

/** Returns the files of a built-in chart; by default those of its newest version. */
export function builtInFiles(
  { name, description, versions, parts }: BuiltInChart,
  version = Object.keys(versions)[0]!,
): ChartFiles {
  const metadata = {
    apiVersion: 'v2',
    name,
    description,
    version,
    appVersion: versions[nearestVersion(Object.keys(versions), version)],
    annotations: { [BUILT_IN_MARK]: name },
  };
  const readme = `# ${name}\n\n${description}. This small chart was written for practice in Kubarium. The published chart has other templates and more values, and may use other images.\n\nvalues.yaml lists all of its values.\n`;
  // Unlike in Helm's starter, a release named `n` or `1` must give a valid label.
  const helpers = HELPERS.replace('{{ .Release.Name }}', '{{ toYaml .Release.Name }}');
  return assemble(name, [helpers, ...parts])
    .set('Chart.yaml', goYaml(metadata))
    .set('README.md', readme);
}

import { dns1035Label, dns1123Label, dns1123Subdomain } from '../../../../engine/api/meta/names.ts';
import { pathSegmentName } from '../../../../engine/api/rbac/subjects.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { textAt } from '../../../kubectl/print/read.ts';
import type { Chart } from '../chart/Chart.ts';
import { crdsOf } from '../chart/Chart.ts';
import { extensionOf } from '../functions/addresses.ts';
import { unmarshalError, YAML_TO_STRUCT } from '../readYaml.ts';
import DEPRECATED from './deprecatedKinds.txt?raw';
import type { Finding } from './Finding.ts';
import { findings } from './Finding.ts';

function nameMistake(kind: string, name: string): string | false {
  if (kind === 'CertificateSigningRequest') return false;
  const rule =
    kind === 'Service'
      ? dns1035Label
      : kind === 'Namespace'
        ? dns1123Label
        : /^(?:Cluster)?Role(?:Binding)?$/.test(kind)
          ? pathSegmentName
          : dns1123Subdomain;
  const all = rule(name).map((why) => `metadata.name: Invalid value: ${goQuote(name)}: ${why}`);
  const text = all.length > 1 ? `[${all.join(', ')}]` : all[0];
  return (
    !!text &&
    `object name does not conform to Kubernetes naming requirements: ${goQuote(name)}: ${text}`
  );
}

function deprecation(apiVersion: string, kind: string, minor: number): string | false {
  const rows = DEPRECATED.split('\n').map((row) => row.split(' '));
  const [, since, removed, instead] =
    rows.find((row) => row[0] === apiVersion && row.includes(kind, 4)) ?? [];
  const advice = instead === '-' ? '' : `; use ${instead} ${kind}`;
  return (
    Number(since) <= minor &&
    `${apiVersion} ${kind} is deprecated in v1.${since}+, unavailable in v1.${removed}+${advice}`
  );
}

/** Judges each document of each file, up to the first that cannot be read. */
function lintFiles(
  files: readonly { path: string; text: string; before?: readonly Finding[] }[],
  judge: (object: unknown, path: string, text: string) => readonly Finding[],
): readonly Finding[] {
  const all: Finding[] = [];
  for (const { path, text, before = [] } of files) {
    all.push(...before);
    for (const { value, mistake } of readManifest(text)) {
      const why =
        mistake?.message ??
        (!isMap(value) && YAML_TO_STRUCT + unmarshalError(value, 'value', 'rules.k8sYamlStruct'));
      if (why) return [...all, ...findings('ERROR', path, `unable to parse YAML: ${why}`)];
      all.push(...judge(value, path, text));
    }
  }
  return all;
}

/** Judges what the templates of a chart gave, for Kubernetes 1.`minor`. Models: helm lint/rules template.go */
export function lintOutput(
  { metadata, files }: Chart,
  outputs: ReadonlyMap<string, string>,
  minor: number,
): readonly Finding[] {
  const templates = [...files.keys()]
    .filter((path) => path.startsWith('templates/'))
    .map((path) => {
      const extension = extensionOf(path);
      const text = /^\.ya?ml$/i.test(extension)
        ? (outputs.get(`${metadata.name}/${path}`) ?? '')
        : '';
      const first = text.split(/\r?\n/).find((line) => line.trim() !== '') ?? '';
      const before = [
        ...findings(
          'ERROR',
          path,
          !/^\.(?:ya?ml|tpl|txt)$/.test(extension) &&
            `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`,
        ),
        ...findings(
          'WARNING',
          path,
          /^[ \t]/.test(first) &&
            `document starts with an illegal indent: ${goQuote(first)}, which may cause parsing problems`,
        ),
      ];
      return { path, text, before };
    });
  return lintFiles(templates, (object, path, text) => {
    const [kind, name] = [textAt(object, 'kind'), textAt(object, 'metadata.name')];
    const lacksSelector =
      /^(?:Deployment|(?:Replica|Daemon|Stateful)Set)$/.test(kind) &&
      !/match(?:Labels|Expressions)/.test(text);
    return [
      ...findings(
        'WARNING',
        path,
        nameMistake(kind, name),
        deprecation(textAt(object, 'apiVersion'), kind, minor),
      ),
      ...findings(
        'ERROR',
        path,
        lacksSelector &&
          `a ${kind} must contain matchLabels or matchExpressions, and ${goQuote(name)} does not`,
      ),
    ];
  });
}

/** Judges the files in `crds`. */
export function lintCrds(chart: Chart): readonly Finding[] {
  const files = crdsOf(chart).map(([path, text]) => ({
    path: path.slice(path.indexOf('/crds/') + 1),
    text,
  }));
  return lintFiles(files, (object, path) =>
    findings(
      'ERROR',
      path,
      !textAt(object, 'apiVersion').startsWith('apiextensions.k8s.io') &&
        "apiVersion is not in 'apiextensions.k8s.io'",
      textAt(object, 'kind') !== 'CustomResourceDefinition' &&
        "object kind is not 'CustomResourceDefinition'",
    ),
  );
}

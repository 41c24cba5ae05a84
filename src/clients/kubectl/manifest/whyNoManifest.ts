import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { looksLikeUtf16 } from '../../../engine/shell/text/decodeBytes.ts';
import type { NamedText } from './isManifest.ts';
import {
  isConfiguration,
  folderPrefix,
  isComposeFile,
  isKustomization,
  isManifest,
  isManifestName,
  isYamlName,
} from './isManifest.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { splitDocuments } from '../../../engine/kubectl/manifest/splitDocuments.ts';

/** What a file is instead of a manifest. */
export type NoManifest = 'compose' | 'chart' | 'kustomization' | 'other';

/** Tools whose files have an `apiVersion` too. */
const OTHER_TOOL =
  /^apiVersion: *["']?(?:skaffold|(?:eksctl|k3d|backstage)\.io|k0sctl\.k0sproject\.io|ctlptl\.dev)\//m;

/** The top-level keys of an object, in any case, and also without the space after the colon. */
const OBJECT_KEY = /^(?:api_?version|kind|metadata|spec)(?![\w.-])/i;
const TYPE_KEY = /\b(?:apiVersion|kind)["']? *:/i;
const HELM_EXPRESSION = /\{\{[^{}]*(?:\.(?:Values|Release|Chart)\b|\binclude ")/;

function objectKeys(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(objectKeys);
  const keys = isMap(value) ? Object.keys(value) : [String(value)];
  return keys.filter((key) => OBJECT_KEY.test(key));
}

/** Returns whether a document is meant as a Kubernetes object. In doubt it is, so that kubectl reports it. */
function isMeantAsObject({ text, value, mistake }: ManifestDocument, name: string): boolean {
  if (OTHER_TOOL.test(text)) return false;
  // With `data`, the kind Config is a mistyped ConfigMap and no kubeconfig.
  if (isConfiguration(text)) return /^data:/m.test(text);
  // The JSON files of other tools often have comments.
  if (mistake) return TYPE_KEY.test(text) || (isManifestName(name) && !name.endsWith('.json'));
  // Helm's values can have one of these keys, and Grafana's files have `apiVersion: 1`.
  const needsTwo =
    !isManifestName(name) || (isMap(value) && typeof value['apiVersion'] === 'number');
  return objectKeys(value).length > Number(needsTwo);
}

/**
 * Decides which files Apply all and `kubarium run FOLDER` skip. Returns undefined for a manifest,
 * even a broken one. `names` are the paths of all files.
 */
export function whyNoManifest(file: NamedText, names: readonly string[]): NoManifest | undefined {
  const { name, text } = file;
  const pathsInCharts = names
    .filter((other) => /(?:^|\/)Chart\.yaml$/.test(other) && name.startsWith(folderPrefix(other)))
    .map((chart) => name.slice(folderPrefix(chart).length));
  if (pathsInCharts.some((path) => /^(?:(?:templates|charts|crds)\/|Chart\.yaml$)/.test(path)))
    return 'chart';
  if (/(?:^|\/)templates\//.test(name) && HELM_EXPRESSION.test(text)) return 'chart';
  if (isKustomization(name)) return 'kustomization';
  if (isComposeFile(file)) return 'compose';
  // It cannot be read, so it must be reported.
  if (isManifestName(name) && looksLikeUtf16(text)) return undefined;
  const hasObject =
    (isYamlName(name) || isManifest(file)) &&
    // Usually the first document decides, and the others need not be parsed.
    splitDocuments(text).some((part) =>
      readManifest(part.badSeparator ?? part.text).some((document) =>
        isMeantAsObject(document, name),
      ),
    );
  if (hasObject) return undefined;
  return pathsInCharts.length > 0 ? 'chart' : 'other';
}

import type { CommandLine, Streams } from '../cli/CommandLine.ts';
import { decodeFile } from '../manifest/decodeFile.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { KubectlError, quoted } from '../errors.ts';
import { customColumns, parseCustomColumns } from './customColumns.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import { indentedJson } from './indentedJson.ts';
import { JsonPath } from '../../go/jsonpath/jsonPath.ts';
import { listItems, withoutManagedFields } from './objectYaml.ts';
import { GoTemplate } from '../../go/template/GoTemplate.ts';
import { TABLE_TABS, TabWriter } from '../../go/tabWriter.ts';
import { kyaml } from './kyaml.ts';

/** Prints one object, or a list, in a format; '' after the last. */
export interface ObjectPrinter {
  readonly format: string;
  print(o: KubeObject): string;
}

const FORMATS =
  'custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml';

/** `pod/web`, `deployment.apps/web`: an object as `-o name` shows it. */
export function typeAndName(o: KubeObject): string {
  const [group, version] = (o.apiVersion ?? '').split('/');
  const kind = (o.kind ?? '').toLowerCase();
  const named = version === undefined ? kind : `${kind}.${group}`;
  return `${named}/${o.metadata?.name ?? ''}`;
}

/**
 * Returns the printer of `-o`; undefined for tables. Throws kubectl's refusal of a format.
 * Models: k8s.io/cli-runtime pkg/genericclioptions PrintFlags
 */
export function objectPrinter({ flags, env }: CommandLine): ObjectPrinter | undefined {
  const output = flags.text('output') || (flags.has('template') ? 'go-template' : '');
  const eq = output.indexOf('=');
  const format = eq < 0 ? output : output.slice(0, eq);
  const argument = eq < 0 ? flags.text('template') : output.slice(eq + 1);
  const mayMiss = flags.text('allow-missing-template-keys') !== 'false';
  const managed = flags.bool('show-managed-fields');
  const shown = (o: KubeObject): KubeObject => (managed ? o : withoutManagedFields(o));
  switch (format) {
    case '':
    case 'wide':
      return undefined;
    case 'yaml':
      return documents(format, (o) => goYaml(shown(o), { plainMergeKey: true }), '---\n');
    case 'json':
      return { format, print: (o) => `${indentedJson(shown(o))}\n` };
    case 'name':
      return { format, print: names };
    case 'jsonpath':
    case 'jsonpath-as-json':
      return pathPrinter(format, argument, mayMiss);
    case 'jsonpath-file':
      return pathPrinter(format, templateFile(env, argument), mayMiss);
    case 'custom-columns-file':
      return columnsPrinter(columnsSpec(templateFile(env, argument)), !flags.bool('no-headers'));
    case 'custom-columns':
      return columnsPrinter(argument, !flags.bool('no-headers'));
    case 'go-template':
    case 'template':
      return templatePrinter(argument, mayMiss);
    case 'go-template-file':
    case 'templatefile':
      return templatePrinter(templateFile(env, argument), mayMiss);
    case 'kyaml':
      return { format, print: (o) => `---\n${kyaml(shown(o))}\n` };
    default:
      throw new KubectlError(
        `unable to match a printer suitable for the output format ${quoted(output)}, allowed formats are: ${FORMATS}`,
      );
  }
}

function templateFile(env: Streams, path: string): string {
  const text = env.readFile?.(path);
  if (text !== undefined) return decodeFile(path, text);
  throw new KubectlError(
    `error reading --template ${path}, open ${path}: no such file or directory`,
  );
}

/** Converts a line of headers and a line of paths to `HEADER:PATH,…`. */
function columnsSpec(file: string): string {
  const [headers = [], paths = []] = file.split('\n').map((line) => line.match(/\S+/g) ?? []);
  if (headers.length === paths.length) return headers.map((h, i) => `${h}:${paths[i]}`).join();
  throw new KubectlError(
    `number of headers (${headers.length}) and field specifications (${paths.length}) don't match`,
  );
}

function documents(
  format: string,
  text: (o: KubeObject) => string,
  separator: string,
): ObjectPrinter {
  let count = 0;
  return { format, print: (o) => (count++ > 0 ? separator : '') + text(o) };
}

function names(o: KubeObject): string {
  return (listItems(o) ?? [o]).map((x) => `${typeAndName(x)}\n`).join('');
}

function pathPrinter(format: string, template: string, mayMiss: boolean): ObjectPrinter {
  if (template === '') {
    throw new KubectlError('template format specified but no template given');
  }
  let path: JsonPath;
  try {
    path = new JsonPath(template, mayMiss);
  } catch (e) {
    throw new KubectlError(`error parsing jsonpath ${template}, ${(e as Error).message}`);
  }
  return { format, print: (o) => filled(path, format, template, o) };
}

function filled(path: JsonPath, format: string, template: string, o: KubeObject): string {
  try {
    if (format === 'jsonpath-as-json') return `${indentedJson(path.find(o))}\n`;
    return path.text(o);
  } catch (e) {
    throw new KubectlError(
      `error executing jsonpath ${quoted(template)}: Error executing template: ${(e as Error).message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${indentedJson(o)}\n\n`,
    );
  }
}

function templatePrinter(source: string, mayMiss: boolean): ObjectPrinter {
  if (source === '') throw new KubectlError('template format specified but no template given');
  let template: GoTemplate;
  try {
    template = new GoTemplate(source);
  } catch (e) {
    throw new KubectlError(`error parsing template ${source}, ${(e as Error).message}`);
  }
  const print = (o: KubeObject): string => {
    try {
      return template.text(o, mayMiss);
    } catch (e) {
      const why = (e as Error).message;
      throw new KubectlError(`error executing template ${quoted(source)}: ${why}`);
    }
  };
  return { format: 'go-template', print };
}

function columnsPrinter(spec: string, headers: boolean): ObjectPrinter {
  const columns = parseCustomColumns(spec);
  const tabs = new TabWriter(TABLE_TABS);
  let count = 0;
  const print = (o: KubeObject): string => {
    tabs.write(customColumns(columns, listItems(o) ?? [o], headers && count++ === 0));
    return tabs.flush();
  };
  return { format: 'custom-columns', print };
}

import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { FieldEdit, Finding } from '../../../../protocol/problems.ts';
import type { RealStatus } from '../../../../protocol/real.ts';

/** Two kubeconfigs may have contexts of the same name for different clusters. */
type Login = Pick<RealStatus, 'context' | 'kubeconfig'>;

/** The API refuses nearly every change to the specs of these kinds. */
const IMMUTABLE = /^(?:Pod|Job|PersistentVolumeClaim)\//;

function patchOf(edit: FieldEdit): object {
  const steps = edit.path.map((step) => String(step).replaceAll('~', '~0').replaceAll('/', '~1'));
  const path = `/${steps.join('/')}`;
  if (edit.op === 'remove') return { op: 'remove', path };
  if (edit.op === 'append') return { op: 'add', path: `${path}/-`, value: edit.value };
  return { op: typeof edit.path.at(-1) === 'number' ? 'replace' : 'add', path, value: edit.value };
}

/** Returns the command line that does on a real cluster what a problem's button does, or shows the object. */
export function commandOf({ remedy, object }: Finding, login: Login): string {
  const file = login.kubeconfig === '' ? [] : ['--kubeconfig', login.kubeconfig];
  const kubectl = (...words: readonly string[]): string =>
    ['kubectl', '--context', login.context, ...file, ...words]
      .map((word) => shellWord(word))
      .join(' ');
  const on = (key: string, verb: string, ...rest: readonly string[]): string => {
    const { kind, namespace, name } = parseKey(key);
    const place = namespace ? ['-n', namespace] : [];
    return kubectl(...place, ...verb.split(' '), `${kind.toLowerCase()}/${name}`, ...rest);
  };
  switch (remedy.do) {
    case 'edit': {
      if (remedy.recreate) return on(remedy.object, 'describe');
      const patch = JSON.stringify(remedy.edits.map(patchOf));
      const line = on(remedy.object, 'patch', '--type=json', '-p', patch);
      return remedy.restart ? `${line} && ${on(remedy.restart, 'rollout restart')}` : line;
    }
    case 'create':
      return `echo ${shellWord(JSON.stringify(remedy.manifest))} | ${kubectl('create', '-f', '-')}`;
    case 'restart':
      return on(remedy.object, 'rollout restart');
    case 'rollBack':
      return on(remedy.object, 'rollout undo');
    case 'logs':
      return on(remedy.object, 'logs', '-c', remedy.container);
    case 'inspect':
      return on(remedy.object, 'describe');
    case 'type':
      return remedy.line.startsWith('kubectl ')
        ? kubectl() + remedy.line.slice('kubectl'.length)
        : on(object, 'describe');
    case 'line':
    case 'addNode':
    case 'why':
      return on(object, IMMUTABLE.test(object) ? 'describe' : 'edit');
    default:
      return on(object, 'describe');
  }
}

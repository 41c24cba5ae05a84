import { Files } from '../../engine/shell/Files.ts';
import { baseName, dirName } from '../../engine/shell/paths.ts';
import type { ToolContext } from '../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import type { Env } from '../kubectl/cli/Command.ts';
import { decodeFile } from '../../engine/kubectl/manifest/decodeFile.ts';
import type { AsyncProgram, ProgramIo } from './AsyncPrograms.ts';
import type { EditedFile } from './EditedFile.ts';
import { firstNode } from './node/firstNode.ts';
import type { Keyboard, Workstation } from './Workstation.ts';
import { shellWord } from '../../engine/shell/text/quoting.ts';
import { KubectlError, quoted } from '../../engine/kubectl/errors.ts';

/** Editors for which the terminal opens its own. */
const INTERACTIVE = /^(?:n?vim?|nano|pico|emacs|code)$/;

type Opening = Pick<EditedFile, 'program' | 'name' | 'line' | 'isReadOnClose'>;

/** Returns a program's files with a function that edits one of them; undefined without an editor. */
function editorOf({ cwd, user, now }: ToolContext, io: ProgramIo, w: Workstation, keys: Keyboard) {
  const edit = keys.editor();
  if (!edit) return undefined;
  const files = new Files(w.files, { cwd, user, umask: 0o022 }, now);
  const read = (name: string): string | undefined =>
    files.find(name) && decodeFile(name, files.read(name));
  const exists = (name: string): boolean => files.find(name) !== undefined;
  const write = (text: string, name: string): void => {
    files.makeDirectories(dirName(name));
    files.write(name, text);
  };
  const open = async (opening: Opening): Promise<void> => {
    const vimrc = files.find(`${w.files.home}/.vimrc`)?.text ?? '';
    const [text, node] = [read(opening.name), w.node?.name ?? ''];
    const stored = (): string | undefined => files.find(opening.name)?.text;
    let known = stored();
    const file: EditedFile = {
      ...opening,
      text,
      node,
      vimrc,
      exists,
      hasChanged() {
        const before = known;
        known = stored();
        return known !== undefined && known !== before;
      },
      write(content, name) {
        write(content, name);
        if (name === opening.name) known = stored();
      },
    };
    await io.drained();
    await edit(file, io.signal).catch((error: Error) =>
      Promise.reject(new ToolError(error.message)),
    );
    io.signal.throwIfAborted();
  };
  return { read, write, open };
}

/** `vi`, `vim` and `nano`. Several files are opened one after the other. */
export function editorProgram(w: Workstation, keyboard: Keyboard): AsyncProgram {
  return async (c, io) => {
    const { args, name: program } = c;
    const editor = editorOf(c, io, w, keyboard);
    if (!editor) throw new NotModelled("an editor outside of the page's terminal");
    const names = args.filter((a) => !/^(?:\+|-.)/.test(a));
    const place = args.findLast((a) => /^\+\d*$/.test(a)) ?? '+1';
    const line = Number(place.slice(1) || Infinity);
    for (const name of names.length > 0 ? names : ['new.yaml']) {
      if (!w.node && name.startsWith('/etc/kubernetes/'))
        throw new ToolError(`${name} is on a node. Log in first with "ssh ${firstNode(w)}"`);
      if (name === '-') throw new NotModelled('editing standard input; redirect it into a file');
      await editor.open({ program, name, line, isReadOnClose: false });
    }
    return 0;
  };
}

/** Returns an editor that is a command line, such as `sed -i s/a/b/`. It runs in a shell of its own. */
function commandEditor(
  { cwd, env, user, now }: ToolContext,
  command: string,
  io: ProgramIo,
  { w, keyboard }: { readonly w: Workstation; readonly keyboard: Keyboard },
): Env['edit'] {
  const files = new Files(w.files, { cwd, user, umask: 0o022 }, now);
  const variables = Object.entries(env).map((pair) => pair.join('='));
  return async (name, text) => {
    files.makeDirectories(dirName(name));
    files.write(name, text);
    const words = ['env', ...variables, 'bash', '-c', `${command} ${name}`].map(shellWord);
    const shell = keyboard.login({ ...w, history: [] });
    const line = `cd ${shellWord(cwd)}; ${words.join(' ')} </dev/null`;
    const code = await shell.run(line, { ...io, clear: () => undefined }, io.signal);
    shell.close();
    if (code !== 0)
      throw new KubectlError(`there was a problem with the editor ${quoted(command)}`);
    return files.find(name) ? decodeFile(name, files.read(name)) : '';
  };
}

/** Returns the editor of `kubectl edit`, which `KUBE_EDITOR` or `EDITOR` chooses. */
export function kubectlEditor(
  c: ToolContext,
  io: ProgramIo,
  w: Workstation,
  keyboard: Keyboard,
): Env['edit'] {
  const command = c.env['KUBE_EDITOR'] || c.env['EDITOR'] || 'vi';
  const word = command.trim().split(' ')[0]!;
  if (!INTERACTIVE.test(baseName(word)) && c.which(word))
    return commandEditor(c, command, io, { w, keyboard });
  const editor = editorOf(c, io, w, keyboard);
  const program = /\bnano\b/.test(command) ? 'nano' : 'vi';
  if (!editor) return undefined;
  return async (name, text) => {
    editor.write(text, name);
    await editor.open({ program, name, line: 1, isReadOnClose: true });
    return editor.read(name) ?? '';
  };
}

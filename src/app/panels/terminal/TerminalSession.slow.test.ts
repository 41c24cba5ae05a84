import { Terminal } from '@xterm/xterm';
import { expect, it } from 'vitest';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { createShell } from '../../../clients/library/createShell.ts';
import { ScreenView } from './ScreenView.ts';
import { TerminalSession } from './TerminalSession.ts';
import { toneOf } from './toneOf.ts';

/** A session on a real xterm that is not attached to a document. */
class Desk {
  readonly files = new Map([['app/web.yaml', '']]);
  readonly #write = (name: string, text: string): void => void this.files.set(name, text);
  readonly session = new TerminalSession(
    createShell(bootDriver({ controlPlanes: 1, nodes: 1 }), {
      names: () => [...this.files.keys()],
      read: (name) => this.files.get(name),
      write: this.#write,
    }),
  );
  readonly #term = new Terminal({ cols: 80, rows: 40 });
  readonly #view = new ScreenView(this.session, this.#term);

  /** Types and waits for the next prompt, or for a text in the output. Returns the screen. */
  async type(data: string, output?: string): Promise<string> {
    const { session } = this;
    const isDone = (): boolean =>
      output === undefined
        ? (session.prompt ?? session.editing) !== undefined
        : session.entries.at(-1)?.text === output;
    await this.#view.type(data);
    await new Promise((resolve) => setImmediate(resolve));
    while (!isDone()) await new Promise((resolve) => session.subscribe(resolve));
    return this.press();
  }

  /** Presses keys without waiting for a command. Returns the screen. */
  async press(...keys: readonly string[]): Promise<string> {
    for (const key of keys) await this.#view.type(key);
    await new Promise<void>((resolve) => this.#term.write('', resolve));
    const { active } = this.#term.buffer;
    return Array.from({ length: active.length }, (_, i) =>
      active.getLine(i)!.translateToString().trimEnd(),
    )
      .join('\n')
      .trimEnd();
  }

  /** The text of the file that is open in the terminal's place. */
  get opened(): string | undefined {
    return this.session.editing?.file.text;
  }

  /** Saves a change to the open file, closes it, and returns the screen. */
  edit(change: (text: string) => string = (text) => text): Promise<string> {
    const { file, close } = this.session.editing!;
    file.write(change(file.text ?? ''), file.name);
    close();
    return this.type('');
  }
}

it('[KC13] runs a pasted block like typed lines, tabs and Windows line ends included', async () => {
  const desk = new Desk();
  expect(
    await desk.type(
      "# it's a note\r\ncat > f <<E\r\na\tb\r\nE\r\nread -p 'Name: ' n\r\nweb\r\nprintf $n\r\nls",
    ),
  ).toBe(
    "default $ # it's a note\ndefault $ cat > f <<E\n> a     b\n> E\ndefault $ read -p 'Name: ' n\nName: web\ndefault $ printf $n\nweb\ndefault $ ls",
  );
  expect(desk.files.get('f')).toBe('a\tb\n');
});

it('says what a typed command got wrong, in an entry that has the colour of hints', async () => {
  const desk = new Desk();
  const tones = async (line: string) => {
    desk.session.clear();
    await desk.type(`${line}\r`);
    const errors = desk.session.entries.filter(({ by, text }) => by === 'err' && text !== '');
    return errors.map((entry) => `${toneOf(entry)} ${entry.text}`).join('');
  };
  expect(await tones(`printf 'error: a\\nhint: b\\n' >&2`)).toBe('err error: a\nhint hint: b\n');
  expect(await tones('k apply -f k8s.io/examples/a.yaml')).toMatch(/^hint .* add https:/m);
  expect(await tones('k config set-context a --cluster=b; k --context a get ns')).toMatch(
    /^hint .*does not point to a known cluster/m,
  );
  expect(await tones('minikube ssh')).toMatch(
    /^hint hint: you are logged in to cp-1\. .*-n NODE"\n$/,
  );
  await desk.type('exit\r');
});

it('echoes keys between the output of a running command, and runs their lines afterwards', async () => {
  const desk = new Desk();
  const { session } = desk;
  // An open file keeps its command running for as long as the test needs.
  await desk.type('vi f\r');
  const ahead: boolean[] = [];
  session.subscribe(() => ahead.push(session.isTypingAhead));
  await desk.press('\r');
  expect(ahead).not.toContain(true);
  session.print('a\t한.');
  expect(await desk.press('echo onx', '\x7f', 'e')).toBe('default $ vi f\n\na       한.echo one');
  expect(ahead.at(-1)).toBe(true);
  await desk.press('\r', 'x'.repeat(100));
  session.print('.\nb\n');
  expect(await desk.press('\x15', '\x1b[A')).toBe(
    'default $ vi f\n\na       한..\nb\necho one\nvi f',
  );
  expect(await desk.edit()).toMatch(/\nb\ndefault \$\ndefault \$ echo one\none\ndefault \$ vi f$/);
  expect(ahead.at(-1)).toBe(false);
});

it('keeps empty lines and Ctrl-D that are typed ahead', async () => {
  const desk = new Desk();
  await desk.type('vi f\r');
  await desk.press('cat > g', '\r', 'a', '\r', '\r', '\x04');
  await desk.edit();
  expect([desk.files.get('g'), desk.session.isRunning]).toEqual(['a\n\n', false]);
});

it('recalls a command of several lines and redraws it in place', async () => {
  const desk = new Desk();
  await desk.type('for i in 1\rdo clear\rdone\r');
  expect(await desk.type('\x1b[A')).toBe('default $ for i in 1\ndo clear\ndone');
  expect(await desk.type('\x1b[B')).toBe('default $');
});

it('[KC12] holds back the commands after vi until it is closed', async () => {
  const desk = new Desk();
  await desk.type('echo set nu > .vimrc; sudo vi +3 new/a.txt\rcat new/a.txt\r');
  const file = { program: 'vi', text: undefined, line: 3, node: '', vimrc: 'set nu\n' };
  expect(desk.session.editing?.file).toMatchObject(file);
  expect(await desk.edit(() => 'changed\n')).toMatch(/cat new\/a.txt\nchanged\ndefault \$$/);
  await desk.type('nano b.txt\rtouch never\r');
  desk.session.stop();
  await desk.type('');
  expect(desk.session.editing).toBeUndefined();
  expect([...desk.files.keys()]).toEqual(['app/web.yaml', '.vimrc', 'new/a.txt']);
});

it('[KC12] does not open a file whose bytes it would lose', async () => {
  const screen = await new Desk().type("printf 'a\\n\\xe9\\n' > old; vi old\r");
  expect(screen).toContain('old:2: not a text in UTF-8 or UTF-16');
});

it('[KC12] leaves the file that a link has opened to the user', async () => {
  const { session } = new Desk();
  const ran = await session.runScripted('vi a.txt', new AbortController().signal);
  expect([ran.exitCode, session.editing?.file.name]).toEqual([0, 'a.txt']);
});

it('[KC12] kubectl edit sends the difference, and nothing without one', async () => {
  const desk = new Desk();
  await desk.type(
    'k create cm c --from-literal=a=1 --from-literal=b=2; k create cm d; k edit cm c\r',
  );
  expect(await desk.edit()).toMatch(/Edit cancelled, no changes made.\ndefault \$$/);
  await desk.type('k edit cm c\r');
  expect(await desk.edit(() => '# nothing\n')).toMatch(/saved file was empty.\ndefault \$$/);
  await desk.type('KUBE_EDITOR=nano k edit cm c d; k get cm c -o jsonpath={.data}; ls /tmp\r');
  expect(desk.session.editing?.file.program).toBe('nano');
  expect(await desk.edit((text) => text.replace(/ +b: .*\n/, ''))).toMatch(
    /configmap\/c edited\nconfigmap\/d skipped\n\{"a":"1"\}\ndefault \$$/,
  );
  await desk.type('k edit cm c\r');
  expect(await desk.edit((text) => text.replace('name: c', 'name: e'))).toMatch(
    /stored to "\/tmp\/kubectl-edit-\d+.yaml"\nerror: At least one of apiVersion, kind and name/,
  );
});

it('[KC12] a refused kubectl edit opens again with the reasons, and then leaves a copy', async () => {
  const desk = new Desk();
  await desk.type('k run web --image=nginx; k edit pod web\r');
  await desk.edit((text) => text.replace('\nspec:', '\nspec'));
  expect(desk.opened).toMatch(/^# The edited file had a syntax error: .*yaml: line/m);
  await desk.edit((text) => text.replace('\nspec', '\nspec:\n  hostnam: a'));
  expect(desk.opened).toMatch(/^# pods "web" was not valid:\n# \* .*unknown field "spec.hostnam"/m);
  const refused = await desk.edit((text) => text.replace('  hostnam:', '  hostname:'));
  expect(refused).toMatch(/error: pods "web" is invalid$/);
  expect(desk.opened).toMatch(/^# \* spec: Forbidden: pod updates may not change fields/m);
  expect(desk.opened).not.toContain('unknown field');
  expect(await desk.edit()).toMatch(
    /stored to "\/tmp\/kubectl-edit-\d+.yaml"\nerror: Edit cancelled, no valid changes were saved./,
  );
  const replace =
    'k replace --force -f /tmp/kubectl-edit-*; k get pod web -o jsonpath={..hostname}';
  expect(await desk.type(`${replace}\r`)).toMatch(/pod\/web replaced\na\n/);
});

it('prints what a log lacks once, after the log', async () => {
  const desk = new Desk();
  const logs = 'crictl logs $(crictl ps -q --name kube-scheduler); journalctl -n 1 | cat';
  await desk.type('ssh cp-1\r');
  const screen = (await desk.type(`clear; ${logs}\r`)).replaceAll('\n', '');
  expect(screen).toMatch(
    /^I0101.* cp-1 .*note: [^:]+: the rest of the \S+ log.*note: [^:]+: the rest of the journal/,
  );
  expect(await desk.type(`clear; ${logs}\r`)).not.toContain('not modelled');
});

it('ends input by Ctrl-D, and a loop with the lines after it by Ctrl-C', async () => {
  const desk = new Desk();
  await desk.type('cat > f\rone\r');
  await desk.type('\x04');
  expect(desk.files.get('f')).toBe('one\n');
  await desk.type(
    'A=kept; while true; do kubectl get ns default -w -o name; done\rtouch never\r',
    'namespace/default\n',
  );
  await desk.type('\x03');
  expect(await desk.type('echo $? $A\r')).toMatch(/\^C\n.*\n130 kept\n/);
  expect(desk.files.has('never')).toBe(false);
});

it('[KC14] passes Ctrl-C to the program in a container and keeps its shell', async () => {
  const desk = new Desk();
  await desk.type('kubectl run -it box --image=busybox\recho on; sleep 1d\r', 'on\n');
  await desk.type('\x03');
  expect(await desk.type('echo $?\r')).toMatch(/\n130\n\/ #$/);
  await desk.type('half\x03');
  expect(await desk.type('hostname\r')).toMatch(/half\^C\n+\/ # hostname\nbox\n\/ #$/);
  expect(await desk.type('\x04')).toMatch(/default \$$/);
});

it('completes programs, paths, variables and the arguments of an alias', async () => {
  const desk = new Desk();
  await desk.type("alias kg='kubectl get'; export NAME=1\r");
  const words = async (line: string) => (await desk.session.shell.complete(line)).words;
  expect(await words('ls | xar')).toEqual(['xargs']);
  expect(await words('kubectl apply -f a')).toEqual(['app/']);
  expect(await words('vi ~/app/')).toEqual(['~/app/web.yaml']);
  expect(await words('echo "$NA')).toEqual(['$NAME']);
  expect(await words('watch -n 1 kg nodes w')).toEqual(['worker-1']);
  expect(await words('k logs -n kube-system -f etc')).toEqual(['etcd-cp-1']);
});

it('takes a pasted here-document of 5,000 lines', async () => {
  const desk = new Desk();
  await desk.type(`cat > f <<EOF\r${'key: $USER\r'.repeat(5000)}EOF\r`);
  expect(desk.files.get('f')).toBe('key: root\n'.repeat(5000));
});

it('names the add-on that kubectl top needs', async () => {
  expect(await new Desk().type('kubectl top nodes\r')).toContain(
    'minikube addons enable metrics-server',
  );
});

it('[KC23] edits, completes and interrupts within a shell on a node', async () => {
  const desk = new Desk();
  await desk.type('ssh worker-1\rvi /mnt/a\rcat /mnt/a\r');
  expect(desk.session.editing?.file.node).toBe('worker-1');
  expect(await desk.edit(() => 'changed\n')).toMatch(/\nchanged\nroot@worker-1:~#$/);
  await desk.type('cd /etc/kub');
  await desk.type('\t');
  expect(await desk.type('\r')).toMatch(/root@worker-1:\/etc\/kubernetes#$/);
  await desk.type('echo on; sleep 1d\r', 'on\n');
  await desk.type('\x03');
  await desk.type('half\x03');
  expect(await desk.type('echo $? $(hostname)\r')).toContain('\n130 worker-1\n');
  expect(await desk.type('\x04')).toMatch(/default \$$/);
});

it('[KC22] ends a list between two chunks by Ctrl-C', async () => {
  const desk = new Desk();
  await desk.type(
    'kubectl get clusterroles -o custom-columns=N:.metadata.name --chunk-size=1\r',
    'N\nadmin\n',
  );
  expect(await desk.type('\x03')).not.toMatch(/^view$/m);
  expect(await desk.type('echo $?\r')).toContain('\n130\n');
});

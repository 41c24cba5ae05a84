import { Terminal } from '@xterm/xterm';
import { expect, it } from 'vitest';
import { bootDriver } from '../../../library/bootDriver.ts';
import { createShell } from '../../../library/createShell.ts';
import { ScreenView } from './ScreenView.ts';
import { TerminalSession } from './TerminalSession.ts';

/** A session on a real xterm that is not attached to a document. */
class Desk {
  readonly files = new Map([['app/web.yaml', '']]);
  readonly #write = (name: string, text: string): void => void this.files.set(name, text);
  readonly session = new TerminalSession(
    createShell(bootDriver({ controlPlanes: 1, nodes: 1 }), {
      names: () => [...this.files.keys()],
      read: (name) => this.files.get(name),
      write: this.#write,
      open: this.#write,
    }),
  );
  readonly #term = new Terminal({ cols: 80, rows: 40 });
  readonly #view = new ScreenView(this.session, this.#term);

  /** Types and waits for the next prompt, or for a text in the output. Returns the screen. */
  async type(data: string, output?: string): Promise<string> {
    const { session } = this;
    const isDone = (): boolean =>
      output === undefined ? session.prompt !== undefined : session.entries.at(-1)?.text === output;
    await this.#view.type(data);
    await new Promise((resolve) => setImmediate(resolve));
    while (!isDone()) await new Promise((resolve) => session.subscribe(resolve));
    await new Promise<void>((resolve) => this.#term.write('', resolve));
    const { active } = this.#term.buffer;
    return Array.from({ length: active.length }, (_, i) =>
      active.getLine(i)!.translateToString().trimEnd(),
    )
      .join('\n')
      .trimEnd();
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

it('recalls a command of several lines and redraws it in place', async () => {
  const desk = new Desk();
  await desk.type('for i in 1\rdo clear\rdone\r');
  expect(await desk.type('\x1b[A')).toBe('default $ for i in 1\ndo clear\ndone');
  expect(await desk.type('\x1b[B')).toBe('default $');
});

it('[KC12] holds back the commands after vi until Enter', async () => {
  const desk = new Desk();
  expect(await desk.type('vi a.txt\r')).toMatch(/default \$$/);
  expect(await desk.type('vi a.txt\rcat a.txt\r')).toMatch(/Press Enter to continue:$/);
  desk.files.set('a.txt', 'changed\n');
  expect(await desk.type('\r')).toMatch(/cat a.txt\nchanged\ndefault \$$/);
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
  expect(await desk.type('ssh worker-1\rvi /mnt/a\rcat /mnt/a\r')).toMatch(
    /node\nPress Enter to continue:$/,
  );
  desk.files.set('worker-1:a', 'changed\n');
  expect(await desk.type('\r')).toMatch(/\nchanged\nroot@worker-1:~#$/);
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

import { expect, it } from 'vitest';
import { copyHints, unreadHint } from './copyHints.ts';
import { oddText } from './oddText.ts';

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: web
      image: nginx
`;

const SCRIPT = `apiVersion: v1
kind: ConfigMap
metadata:
  name: setup
data:
  run.sh: |
    $ cat <<EOF | kubectl apply -f -
    yaml
    ...
    \`\`\`
    EOF
`;

const found = (text: string) => oddText(text.split('\n'));
const places = (text: string) => found(text).map(({ code, line }) => `${code} ${line}`);
const prefixed = (text: string, lead: string) => text.replace(/^(?=.)/gm, lead);

/** Expects each button to leave only the manifest, with either line end. */
function expectKept(pasted: string, manifest: string): void {
  for (const end of ['\n', '\r\n']) {
    const fixed = found(pasted.replaceAll('\n', end)).map((one) => one.fixed?.trim());
    expect([...new Set(fixed)]).toEqual([manifest.replaceAll('\n', end).trim()]);
  }
}

it.each([
  ['label', 'yamlCopy code', ''],
  ['label', 'yamlCopyEdit', ''],
  ['label', 'yaml코드 복사', ''],
  ['label', 'YAML', ''],
  ['label', 'yaml\n', ''],
  ['label', 'yaml\nCopy code\n', ''],
  ['label', 'yaml\n복사\n편집\n', ''],
  ['label', 'ChatGPT said:\nHere is the manifest:\n\nYAML\n', 'Use code with caution.\n'],
  ['label', '다음과 같이 작성합니다.\npod.yaml\n', '\n각 필드의 뜻입니다.\n- **kind**: 종류\n'],
  ['fence', '```yaml\nyamlCopy code', '```\n\nThen apply it:\n```bash\nkubectl get pods\n```\n'],
  ['command', '$ cat pod.yaml\n', '$ '],
  ['command', 'me@laptop:~/k8s$ cat pod.yaml\n', 'me@laptop:~/k8s$\n'],
  ['command', '[root@cp-1 ~]# kubectl get pod web -o yaml\n', '[root@cp-1 ~]# \n'],
  ['command', '(base) me@mac k8s % cat pod.yaml\n', '(base) me@mac k8s %\n'],
  ['command', '➜  k8s git:(main) ✗ cat pod.yaml\n', '❯\n'],
  ['command', 'controlplane ~ ➜  cat pod.yaml\n', 'controlplane $\n'],
  ['command', 'me@PC MINGW64 ~/k8s (main)\n$ cat pod.yaml\n', ''],
  ['command', 'PS C:\\My Files> Get-Content .\\pod.yaml\n', 'PS C:\\My Files>\n'],
  ['command', 'C:\\k8s>type pod.yaml\n', 'C:\\k8s>\n'],
  ['command', 'kubectl run web --image nginx \\\n  --dry-run=client -o yaml\n', ''],
  ['command', 'cat <<EOF | kubectl apply -f -\n', 'EOF\npod/web created\n'],
  ['command', "$ cat > pod.yaml << 'EOF'\n", 'EOF\n$ kubectl apply -f pod.yaml\n'],
  ['command', 'sudo k3s kubectl apply -f - <<"done"\n', 'done\n'],
  ['command', '@"\n', '"@ | kubectl apply -f -\n'],
  ['command', "$pod = @'\n", "'@\n$pod | kubectl apply -f -\n"],
  ['command', "echo '", "' | kubectl apply -f -\n"],
  ['omission', '...\n', '  ...\n'],
])('[KC94] removes the %s in %j … %j with one press', (code, before, after) => {
  for (const manifest of [POD, `${SCRIPT}---\n${POD}`, ...(code === 'omission' ? [] : [SCRIPT])]) {
    expect(places(before + manifest + after)[0]).toBe(`${code} 1`);
    expectKept(before + manifest + after, manifest);
  }
});

it.each([
  ['cat <<-EOF | kubectl apply -f -\n', '\t', 'EOF\n'],
  ['$ cat <<EOF > pod.yaml\n', '> ', 'EOF\n'],
  ['% kubectl apply -f - <<EOF\n', 'heredoc> ', 'EOF\n'],
  ['PS> @"\n', '>> ', '"@ | kubectl apply -f -\n'],
])('takes from the lines after %j their %j', (command, lead, end) => {
  const manifest = `${SCRIPT}---\n${POD}`;
  expectKept(command + prefixed(manifest + end, lead), manifest);
});

it.each([
  ['cat <<EOF >a.yaml\n', 'EOF\ncat <<EOF >b.yaml\n'],
  ['```yaml\n', '```\nAnd this is the Pod:\n```yaml\n'],
  ['yamlCopy code', 'yamlCopy code'],
])('keeps two objects apart that only %j … %j separated', (before, between) => {
  expectKept(before + SCRIPT + between + POD, `${SCRIPT}---\n${POD}`);
});

it.each(['...', '…', '....', '. . .', '[...]', '(...)', '<snip>', '... 생략 ...', '(중략)'])(
  'removes %s wherever it stands for lines, with either style of list',
  (dots) => {
    for (const pod of [POD, POD.replace(/^ {4}/gm, '  ')]) {
      const lines = pod.split('\n');
      for (let at = 1; at < lines.length - 1; at++) {
        const indent = ' '.repeat(lines[at]!.search(/\S/));
        const text = lines.toSpliced(at, 0, indent + dots).join('\n');
        const code = indent + dots === '...' ? 'documentEnd' : 'omission';
        expect(places(text), text).toEqual([`${code} ${at + 1}`]);
        expectKept(text, pod);
      }
    }
  },
);

it.each([
  ['spec:\n  ...\n', 'spec:\n'],
  ['spec: ...\n', 'spec:\n'],
  ['spec:\n  tls: [...] # as before\n', 'spec:\n  tls: # as before\n'],
  ['spec:\n  ports:\n  - ...\n  - port: 80\n', 'spec:\n  ports:\n  - port: 80\n'],
  ['spec:\n...\n  ports: []\n', 'spec:\n  ports: []\n'],
  ['ports:\n- ...\n  port: 80\n', 'ports:\n-\n  port: 80\n'],
  ['Here is the Pod:\nApiVersion:v1\nKind: Pod\n', 'ApiVersion:v1\nKind: Pod\n'],
  ['kind: Pod\n  ...\n', 'kind: Pod\n'],
  ['data:\n  a: b\n  ... # more\n', 'data:\n  a: b\n'],
])('turns %j into %j', expectKept);

it.each([
  ['a script', SCRIPT],
  ['a script with an anchor', SCRIPT.replace('|\n', '&run |-\n')],
  ['a script whose here-document ends at the margin', SCRIPT.replace('    EOF', 'EOF')],
  ['a line of a script at the margin', `${SCRIPT}echo done\n`],
  ['a prompt in the middle of a script', `${SCRIPT}$ ls\n    echo done\n`],
  ['the ends of documents', `${POD}...\n---\n${POD}... # the end\n${POD}...\n`],
  ['comments', `# cat pod.yaml\n# ...\n${POD}      # ... 생략\n`],
  ['arguments', `${POD}      args:\n      - ...\n      - yaml\n      command: [...]\n`],
  ['a command on the next line', `${POD}      workingDir:\n        cat pod.yaml\n`],
  ['values', 'data:\n  a: ...\n  spec: ...\n  b:\n    ...\n  c: wait\n    ...\n  yaml: copy\n'],
  ['a text of several lines', 'spec:\n  note: one, two\n    ...\n    the rest is omitted\n'],
  ['a quoted text', 'spec:\n  note: "say \\"a\\" # and\n  ...\nEOF\n  $ done"\n'],
  ['keys that look like labels', 'code: 1\ncopyright: me\nyaml:\n  edit: true\n'],
  ['a missing colon', 'kind Secret\ntype Opaque\napiVersion = v1\ndata\n  text\n'],
  ['a manifest within one command', 'echo "{apiVersion: v1, kind: Pod}" | kubectl apply -f -\n'],
  ['JSON', '{\n"kind": "Pod",\n"args": [\n"...",\n"costs 5 $ or so"\n]\n}\n'],
])('[KC94] leaves %s alone', (_, text) => {
  expect(found(text)).toEqual([]);
});

it('calls an excerpt so in the terminal, but only if a field is missing', () => {
  const marked = `${SCRIPT}---\n${POD.replace(/ {2}containers.*/s, '  # ... as before\n')}`;
  const lack = 'spec.containers: Required value';
  expect(copyHints(marked, 'a.yaml', lack)).toEqual([expect.stringMatching(/line 18: .* excerpt/)]);
  expect(copyHints(marked, 'a.yaml', 'namespaces "shop" not found')).toEqual([]);
  expect(copyHints('env:\n- name: A\n', 'a.yaml', 'kind not set')).toHaveLength(1);
});

it('says that kubectl has not read the fields after three dots', () => {
  expect(unreadHint(SCRIPT.replace(/^data:/m, '...\n$&'), 'a.yaml')).toMatch(/line 5: .* end the/);
  expect(unreadHint(`${SCRIPT}...\n`, 'a.yaml')).toBe('');
});

it('removes the table that a command has printed', () => {
  expectKept(`$ cat pod.yaml\n${POD}$ kubectl get pods\nNAME   READY\nweb    1/1\n`, POD);
});

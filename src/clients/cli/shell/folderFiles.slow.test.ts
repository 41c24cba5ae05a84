import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import { bootDriver } from '../../library/bootDriver.ts';
import { createShell } from '../../library/createShell.ts';
import { NEEDS_SYMBOLIC_LINKS } from '../../../tooling/testing/needsSymbolicLinks.ts';
import { cp949, savedForms } from '../../../tooling/testing/savedForms.ts';
import { folderFiles } from './folderFiles.ts';
import { memoryNotes } from './memoryNotes.ts';

const BINARY = Buffer.from([0xff, 0xfe, 0, 1]);
const MANIFEST = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: 한}\n';
const driver = bootDriver({ nodes: 1, controlPlanes: 1 });
let folder: string;

beforeEach(() => {
  const root = fs.realpathSync.native(fs.mkdtempSync(join(tmpdir(), 'kubarium-files-')));
  fs.mkdirSync((folder = join(root, 'work')));
  return () => fs.rmSync(root, { recursive: true });
});

const at = (name: string): string => join(folder, name);
const text = (name: string): string => fs.readFileSync(at(name), 'utf8');

function create(files: Record<string, string | Buffer>): void {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(at(name)), { recursive: true });
    fs.writeFileSync(at(name), content);
  }
}

async function run(line: string, files = folderFiles(folder)): Promise<string> {
  const shell = createShell(driver, files);
  let output = '';
  const out = (part: string): void => void (output += part);
  await shell.run(line, { out, err: out, clear: () => undefined }, new AbortController().signal);
  shell.close();
  return output;
}

describe('symbolic links', NEEDS_SYMBOLIC_LINKS, () => {
  it.each([
    'echo x > file; echo x > dir/new; echo x > dangling; echo x > ../work2/p',
    'echo x >> file; echo x | tee -a dir/p; sed -i s/keep/x/ file; truncate -s 0 dir/p',
    'cp own file; cp own dir; mv own dir/p',
    'mkdir -p dir/a/b; touch dir/a/b/c dangling; chmod 600 file dir/p',
    'rm file; rm -r dir/; echo x > file',
    'tar cf a.tar own; tar xf a.tar -C dir; gzip dir/p',
    'helm create dir/chart; kubectl config set-cluster c --kubeconfig dir/config',
  ])('change nothing outside: %s', async (line) => {
    create({ '../work2/p': 'keep', own: 'own' });
    fs.symlinkSync('../work2', at('dir'));
    fs.symlinkSync('../work2/p', at('file'));
    fs.symlinkSync('../work2/new', at('dangling'));
    const { mode, mtimeMs } = fs.statSync(at('file'));
    await run(line);
    expect(fs.readdirSync(at('../work2'))).toEqual(['p']);
    expect(text('file')).toBe('keep');
    expect(fs.statSync(at('file'))).toMatchObject({ mode, mtimeMs });
  });

  it('keep such writes in memory, and are followed within the folder', async () => {
    create({ '../p': 'keep\n', own: 'own\n' });
    fs.symlinkSync('../p', at('outer'));
    fs.symlinkSync('own', at('inner'));
    fs.symlinkSync('work', at('../alias'));
    const line = 'echo x | tee -a inner >> outer; cat outer';
    expect(await run(line, folderFiles(at('../alias')))).toBe('keep\nx\n');
    expect([text('../p'), text('own')]).toEqual(['keep\n', 'own\nx\n']);
  });
});

describe('a change that stays in memory', () => {
  const notes = async (line: string): Promise<string[]> => {
    create({ own: 'own\n', 'dir/a': 'a', '../outer/old': 'old\n' });
    const lines: string[] = [];
    const onUnstored = memoryNotes((text) => lines.push(text));
    await run(line, { ...folderFiles(folder, folder), onUnstored });
    // The name of the file, and the first words about it.
    return lines.map((text) =>
      text.replace(/^kubarium: (?:\S*\/)?| (?:to|on|from) disk.*|\n/g, ''),
    );
  };

  it.each([
    ['echo a > ../outer/old; echo b >> ../outer/old', 'old: not written'],
    ['echo a | tee /tmp/new', 'new: not written'],
    ['sed -i s/old/new/ ../outer/old', 'old: not written'],
    ['cp own ../outer', 'own: not written'],
    ['mv own ../outer/new', 'new: not written', 'own: not deleted'],
    ['mv own new', 'own: not deleted'],
    ['rm -r dir', 'a: not deleted', 'dir: not deleted'],
    ['echo a > new; rm new', 'new: not deleted'],
    ['echo a > /tmp/new; rm /tmp/new', 'new: not written'],
    ['mkdir ../new', 'new: not written'],
    ['ln -s own link', 'link: not written'],
    ['fallocate -l 1M zeros', 'zeros: not written'],
    ['chmod u-w own', 'own: permissions not changed'],
    ['echo a >> ~/.bashrc', '.bashrc: not written'],
    ['cp /etc/kubernetes/admin.conf ~/.kube/config', 'config: not written'],
  ])('is reported once: %s', async (line, ...expected) =>
    expect(await notes(line)).toEqual(expected),
  );

  it('is not reported for what reaches the disk or changes no file', async () => {
    const line = `mkdir -p empty/sub; cp -r dir copy; sed -i s/own/new/ own; touch dir/a; helm create c
      cat <(echo a) ../outer/old <<< b > /dev/null; k get ns > list`;
    expect(await notes(line)).toEqual([]);
    expect([fs.readdirSync(at('empty')), text('copy/a')]).toEqual([['sub'], 'a']);
  });

  it('is no longer listed after many files', async () => {
    expect((await notes('touch /tmp/{1..30}')).slice(19)).toEqual([
      '20: not written',
      'more changes stay in memory, and are not listed',
    ]);
  });
});

describe('the files of real programs', () => {
  it('are replaced by ssh-keygen only after a yes', async () => {
    create({ id: 'real' });
    for (const line of [
      'ssh-keygen -f id </dev/null',
      'echo n | ssh-keygen -f id',
      'echo id | ssh-keygen',
    ])
      expect(await run(`${line}; echo $?`)).toMatch(
        /id already exists.\nOverwrite \(y\/n\)\? 1\n$/,
      );
    expect([text('id'), fs.readdirSync(folder)]).toEqual(['real', ['id']]);
    await run("printf 'id\\ny\\n' | ssh-keygen");
    expect(text('id')).toContain('OPENSSH PRIVATE KEY');
  });

  it('stay as they are when the working folder is the home', async () => {
    const real = {
      '.ssh/id_rsa': 'real',
      '.docker/config.json': '{}',
      '.config/helm/repositories.yaml': '{}',
    };
    create(real);
    const output = await run(
      `echo y | ssh-keygen -f ~/.ssh/id_rsa; docker login -u a -p b; helm repo add r https://example.com
      cat .ssh/id_rsa .docker/config.json .config/helm/* | tee seen`,
      folderFiles(folder, folder),
    );
    expect(output).toMatch(/OPENSSH.*"auths".*example\.com/s);
    expect(text('seen')).toContain('OPENSSH');
    expect(Object.keys(real).map(text)).toEqual(Object.values(real));
    expect(fs.readdirSync(at('.ssh'))).toEqual(['id_rsa']);
  });
});

describe('~', () => {
  it("is the user's home, of which only the working folder is written", async () => {
    create({ '../outer': 'old\n', inner: 'old\n' });
    const files = folderFiles(folder, at('..'));
    expect(
      await run('echo ~/work; sed -i s/old/new/ ~/outer ~/work/inner; cat ~/outer', files),
    ).toBe(`${files.directory}\nnew\n`);
    expect([text('../outer'), text('inner')]).toEqual(['old\n', 'new\n']);
    expect(await run(`ssh cp-1 'echo ~'`, files)).toBe('/root\n');
  });

  it.each(['.', '../my home'])('has its own .bashrc and kubeconfig: %s', async (home) => {
    const real = { [`${home}/.bashrc`]: 'echo real\n', [`${home}/.kube/config`]: 'real' };
    create(real);
    const line = `ls -A ~; echo 'echo own' >> ~/.bashrc; source ~/.bashrc
      rm ~/.kube/config; cp /etc/kubernetes/admin.conf ~/.kube/config; k get ns default -o name
      k --kubeconfig /root/.kube/config config current-context`;
    expect(await run(line, folderFiles(folder, at(home)))).toBe(
      '.kube\nown\nnamespace/default\nkubernetes-admin@kubernetes\n',
    );
    expect(Object.keys(real).map(text)).toEqual(Object.values(real));
  });
});

describe('bytes', () => {
  it('are counted, hashed and copied unchanged', async () => {
    const all = Buffer.from([...Array(256).keys(), 0xef, 0xbf, 0xbd, 0xed, 0xb2, 0x80]);
    create({ all, 'in.gz': gzipSync(all) });
    const sum = createHash('sha256').update(all).digest('hex');
    expect(await run('wc -c < all; sha256sum all; base64 -w0 all')).toBe(
      `262\n${sum}  all\n${all.toString('base64')}`,
    );
    await run('cp all a; cat all > b; cat all >> c; gunzip in.gz; gzip -k all');
    for (const name of ['a', 'b', 'c', 'in']) expect(fs.readFileSync(at(name))).toEqual(all);
    expect(gunzipSync(fs.readFileSync(at('all.gz')))).toEqual(all);
  });

  it('pass through a container by kubectl cp', async () => {
    create({ ks: BINARY });
    await run('k run p --image=nginx:1.27; wait 15s; k cp ks p:/tmp/ks; k cp p:/tmp/ks back');
    expect(fs.readFileSync(at('back'))).toEqual(BINARY);
  });

  it('reach Secrets and the binaryData of ConfigMaps', async () => {
    const generators = ['secret', 'configMap'].map(
      (k) => `${k}Generator: [{name: a, files: [ks]}]`,
    );
    create({ ks: BINARY, 'kustomization.yaml': generators.join('\n') });
    const flags = 'a --from-file=ks --dry-run=client -o jsonpath';
    expect(await run(`k create secret generic ${flags}={.data}`)).toBe('{"ks":"//4AAQ=="}');
    expect(await run(`k create configmap ${flags}={.binaryData}`)).toBe('{"ks":"//4AAQ=="}');
    expect(await run('k kustomize .')).toMatch(
      /binaryData:\n  ks: \/\/4AAQ==.*\ndata:\n  ks: \/\/4AAQ==/s,
    );
  });

  it.each([
    ['m.yaml', MANIFEST, 'k create -f m.yaml --dry-run=client -o yaml', 'm.yaml:4'],
    ['m.yaml', MANIFEST, 'k create -f - --dry-run=client -o yaml < m.yaml', 'STDIN:4'],
    ['m.yaml', MANIFEST, 'yq .data m.yaml', 'm.yaml:4'],
    ['e', 'A=1\nB=한', 'k create cm a --from-env-file=e --dry-run=client -o yaml', 'e:2'],
    [
      'kustomization.yaml',
      'configMapGenerator:\n- {name: a, literals: [a=한]}',
      'k kustomize',
      'kustomization.yaml:2',
    ],
    [
      'v.yaml',
      '\nimage: {tag: 한}',
      'helm create c &>/dev/null; helm template c -f v.yaml',
      'v.yaml:2',
    ],
    [
      'e',
      'A=1\nB=한\n',
      'k create deploy a --image=b --dry-run=client -o yaml > d.yaml; k set env -f d.yaml --local -e - -o yaml < e',
      'STDIN:2',
    ],
    ['s.sh', 'true\necho 한', 'bash s.sh', 's.sh:2'],
    ['s.sh', 'true\necho 한', '. s.sh', 's.sh:2'],
  ])(
    'of %s are read alike in every saved form and refused as CP949 (%#)',
    async (name, source, line, place) => {
      const outputs = new Set<string>();
      // The shell keeps the carriage returns of a script, as bash does.
      for (const bytes of savedForms(source).slice(0, name === 's.sh' ? 4 : undefined)) {
        create({ [name]: bytes });
        outputs.add(await run(line));
      }
      expect([...outputs]).toEqual([expect.stringContaining('한')]);
      create({ [name]: cp949(source) });
      expect(await run(line)).toContain(`${place}: not a text in UTF-8 or UTF-16`);
    },
  );
});

describe('a text file', () => {
  it('keeps its execute bit, also after an edit and in an image', async () => {
    create({
      's.sh': '#!/bin/sh\necho old\n',
      Dockerfile: 'FROM busybox\nCOPY s.sh /\nCMD ["/s.sh"]',
    });
    fs.chmodSync(at('s.sh'), 0o755);
    expect(await run('stat -c %a s.sh; ./s.sh; sed -i s/old/new/ s.sh; ./s.sh')).toBe(
      '755\nold\nnew\n',
    );
    expect(await run('docker build -t s . &> /dev/null; docker run s')).toBe('new\n');
  });

  it.each(['bash s.sh', '. s.sh', 'chmod +x s.sh; ./s.sh'])(
    'gets a hint for CRLF: %s',
    async (line) => {
      create({ 's.sh': '#!/bin/bash\r\nfor a in 1; do\r\necho $a\r\ndone\r\n' });
      const mend = /^hint: .*s\.sh has Windows line endings .*: (sed .*)$/m.exec(
        await run(line),
      )?.[1];
      expect(await run(`${mend}; ${line}`)).toBe('1\n');
    },
  );

  it('of variables keeps last spaces and quotes, and takes a bare name from the shell', async () => {
    create({ e: '  A="a" \r\n# no\r\nB\r\nC=x=y', bad: 'export A=1' });
    const line = 'B=b k create cm a --dry-run=client -o jsonpath={.data} --from-env-file';
    expect(JSON.parse(await run(`${line}=e`))).toEqual({ A: '"a" ', B: 'b', C: 'x=y' });
    expect(await run(`${line}=bad`)).toContain('"export A" is not a valid key name');
  });
});

describe('a file that cannot be read', () => {
  const SIZE = 11_000_000;

  beforeEach(() => {
    create({ big: '', out: 'old' });
    fs.truncateSync(at('big'), SIZE);
  });

  it('is listed with its size', NEEDS_SYMBOLIC_LINKS, async () => {
    fs.symlinkSync('nowhere', at('dangling'));
    expect(await run('ls -1; chmod 600 big; stat -c %s big')).toBe(`big\ndangling\nout\n${SIZE}\n`);
  });

  it.each([
    'cat big > out',
    'k create secret generic s --from-file=big -o yaml > out',
    'cp big out',
    'echo x >> big',
    'echo x > big',
  ])('is refused by name and nothing is lost: %s', async (line) => {
    expect(await run(line)).toMatch(/big'?: larger than 10 MB/);
    expect([text('out'), fs.statSync(at('big')).size]).toEqual(['old', SIZE]);
  });

  it('does not hold back the output of a command that only names it', async () => {
    await run('ls big > out');
    expect(text('out')).toBe('big\n');
  });
});

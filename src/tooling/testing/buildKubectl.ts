import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const MINOR = 36;
const PATCH = 3;
const BUILD_MS = 600_000;

const MAIN = `package main
import ("k8s.io/component-base/cli"; "k8s.io/kubectl/pkg/cmd"; "k8s.io/kubectl/pkg/cmd/util")
func main() { util.CheckErr(cli.RunNoErrOutput(cmd.NewDefaultKubectlCommand())) }
`;

/** Builds kubectl from its Go module into a folder, once. Returns why that failed, or undefined. */
export function buildKubectl(folder: string): string | undefined {
  if (existsSync(join(folder, 'kubectl'))) return undefined;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'main.go'), MAIN);
  writeFileSync(
    join(folder, 'go.mod'),
    `module kubectl\ngo 1.26.0\nrequire k8s.io/kubectl v0.${MINOR}.${PATCH}\n`,
  );
  const version = ['Major=1', `Minor=${MINOR}`, `Version=v1.${MINOR}.${PATCH}`]
    .map((value) => `-X k8s.io/component-base/version.git${value}`)
    .join(' ');
  const { status, stderr, error } = spawnSync(
    'go',
    ['build', '-mod=mod', '-buildvcs=false', '-ldflags', `-s -w ${version}`],
    { cwd: folder, timeout: BUILD_MS, encoding: 'utf8' },
  );
  return status === 0 ? undefined : (error?.message ?? stderr.trim().split('\n').at(-1));
}

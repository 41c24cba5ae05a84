import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { filesBelow } from './filesBelow.ts';

/** The descriptions of the API's fields come from this package through a virtual module. */
const DESCRIPTIONS = 'node_modules/kubernetes-models';

/** The projects whose behavior the engine simulates. They are not packages, so no bundle names them. */
const CREDITS = 'src/docs/credits.md';

/** Packages that wrap or include the work of others and lack its notice. */
const NOTICES: Readonly<Record<string, string>> = {
  '@bufbuild/protobuf':
    'Copyright Buf Technologies, Inc., under Apache-2.0, whose text is in the first section.',
  '@xterm/xterm':
    'Includes parts of Visual Studio Code, Copyright (c) Microsoft Corporation, under the MIT licence above.',
  d2coding:
    'Copyright (c) 2015-2016 NHN Corporation. Font designed by FONTRIX Inc. Licensed under the SIL Open Font License 1.1, whose text is in the section of pretendard.',
  'kubernetes-icons':
    'Icons by the Kubernetes Authors (kubernetes/community), used under Apache-2.0, whose text is in the first section.',
  'kubernetes-models':
    'Descriptions of API fields by the Kubernetes Authors, under Apache-2.0, whose text is in the first section.',
  'monaco-editor': [
    'Includes DOMPurify, (c) Cure53 and other contributors (Apache-2.0 or MPL-2.0), used under Apache-2.0, whose text is in the first section.',
    'Includes the font codicon.ttf, Copyright (c) Microsoft Corporation (https://github.com/microsoft/vscode-codicons), unchanged, under CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/).',
  ].join('\n'),
  'react-compiler-runtime':
    'Copyright (c) Meta Platforms, Inc. and affiliates, under the MIT licence, whose text is in the section of react.',
  'react-remove-scroll-bar':
    'Copyright (c) Anton Korzunov, under the MIT licence, whose text is in the section of react-remove-scroll.',
};

/** Files of packages whose opening comment is a licence of its own. */
const HEADERS: Readonly<Record<string, string>> = {
  '@bufbuild/protobuf': 'dist/esm/wire/varint.js',
};

const PACKAGE_FOLDER = /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/;
const LICENSE_FILE = /^(licen[cs]e|copying|notice|ofl|third-?party-?notices)[\w-]*(\.md|\.txt)?$/i;

function packagesIn(bundle: Rolldown.OutputBundle): readonly string[] {
  return Object.values(bundle)
    .flatMap((output) => (output.type === 'chunk' ? output.moduleIds : output.originalFileNames))
    .flatMap((path) => PACKAGE_FOLDER.exec(path.replace('\0', ''))?.[0] ?? [])
    .map((folder) => resolve(folder));
}

function licenseTexts(folder: string, recursive: boolean): readonly string[] {
  return (recursive ? filesBelow(folder) : readdirSync(folder).sort())
    .map((name) => join(folder, name))
    .filter((path) => LICENSE_FILE.test(basename(path)) && statSync(path).isFile())
    .map((path) => readFileSync(path, 'utf8').trim());
}

function headerOf(file: string): string {
  const [comment = ''] = /^(\/\/.*\n)+/.exec(readFileSync(file, 'utf8')) ?? [];
  return comment.replaceAll(/^\/\/ ?/gm, '').trim();
}

function section(folder: string): string {
  const { name, version, license } = JSON.parse(
    readFileSync(join(folder, 'package.json'), 'utf8'),
  ) as Record<'name' | 'version' | 'license', string>;
  const atTop = licenseTexts(folder, false);
  const texts = new Set(atTop.length > 0 ? atTop : licenseTexts(folder, true));
  if (NOTICES[name]) texts.add(NOTICES[name]);
  if (HEADERS[name]) texts.add(headerOf(join(folder, HEADERS[name])));
  if (texts.size === 0) throw new Error(`${name} has no licence file: add its notice to NOTICES`);
  return [`===== ${name} ${version} (${license}) =====`, ...texts].join('\n\n');
}

/**
 * Returns plugins that emit `licenses.txt` with the licence of every bundled package. Vite's own
 * `build.license` omits workers and assets such as fonts. `worker` belongs in the workers' builds.
 */
export function licensePlugins(): { readonly main: Plugin; readonly worker: () => Plugin } {
  const folders = [resolve(DESCRIPTIONS)];
  return {
    worker: () => ({
      name: 'licenses-of-worker',
      generateBundle: (_, bundle) => void folders.push(...packagesIn(bundle)),
    }),
    main: {
      name: 'licenses',
      generateBundle(_, bundle) {
        const sections = new Set([...new Set([...folders, ...packagesIn(bundle)])].map(section));
        const credits = readFileSync(CREDITS, 'utf8')
          .replace(/^# (.*)/, '===== $1 =====')
          .trim();
        const source = `${[section(resolve('.')), credits, ...[...sections].sort()].join('\n\n')}\n`;
        this.emitFile({ type: 'asset', fileName: 'licenses.txt', source });
      },
    },
  };
}

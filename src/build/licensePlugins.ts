import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

/** The descriptions of the API's fields come from this package through a virtual module. */
const DESCRIPTIONS = 'node_modules/kubernetes-models';

/** Packages that wrap the work of others and lack its notice. */
const NOTICES: Readonly<Record<string, string>> = {
  d2coding:
    'Copyright (c) 2015-2016 NHN Corporation. Font designed by FONTRIX Inc. Licensed under the SIL Open Font License 1.1, whose text is in the section of pretendard.',
  'kubernetes-icons':
    'Icons by the Kubernetes Authors (kubernetes/community), used under Apache-2.0, whose text is in the first section.',
  'kubernetes-models':
    'Descriptions of API fields by the Kubernetes Authors, under Apache-2.0, whose text is in the first section.',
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
  return readdirSync(folder, { recursive, withFileTypes: true })
    .filter((file) => file.isFile() && LICENSE_FILE.test(file.name))
    .map((file) => readFileSync(join(file.parentPath, file.name), 'utf8').trim());
}

function section(folder: string): string {
  const { name, version, license, author } = JSON.parse(
    readFileSync(join(folder, 'package.json'), 'utf8'),
  ) as Record<'name' | 'version' | 'license', string> & { author?: string | { name: string } };
  const atTop = licenseTexts(folder, false);
  const texts = new Set(atTop.length > 0 ? atTop : licenseTexts(folder, true));
  if (NOTICES[name]) texts.add(NOTICES[name]);
  if (texts.size === 0) {
    const by = typeof author === 'object' ? author.name : (author ?? `the authors of ${name}`);
    texts.add(`By ${by}. The package has no licence file; its package.json declares ${license}.`);
  }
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
        const source = `${[section(resolve('.')), ...[...sections].sort()].join('\n\n')}\n`;
        this.emitFile({ type: 'asset', fileName: 'licenses.txt', source });
      },
    },
  };
}

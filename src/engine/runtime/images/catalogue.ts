import { SECOND } from '../../sim/time.ts';
import type { Image } from './Image.ts';
import { parseImageName } from './imageName.ts';
import { memoize } from '../../sim/memoize.ts';
import { OFFICIAL_IMAGES } from './officialImages.ts';
import { BASES, parseImageTable } from './parseImageTable.ts';
import { SYSTEM_CATALOGUE } from './systemImages.ts';
import { TUTORIAL_IMAGES } from './tutorialImages.ts';
import { VENDOR_IMAGES } from './vendorImages.ts';
import { imageEnv } from './imageEnv.ts';
import { withDatabaseVersion } from './databaseVersions.ts';

const TABLE = parseImageTable(OFFICIAL_IMAGES + TUTORIAL_IMAGES + VENDOR_IMAGES);

/** All repositories of the catalogue. */
export const REPOSITORIES: readonly string[] = [...SYSTEM_CATALOGUE.keys(), ...TABLE.keys()].filter(
  (key) => !key.includes(':'),
);

/** Earlier names and mirrors of registries. */
const MIRRORS: readonly (readonly [RegExp, string])[] = [
  [/^(k8s\.gcr\.io|gcr\.io\/google[-_]containers)\//, 'registry.k8s.io/'],
  [/^ecr-public\.aws\.com\//, 'public.ecr.aws/'],
  [/^gcr\.io\/google_samples\//, 'gcr.io/google-samples/'],
  [/^us-docker\.pkg\.dev\/google-samples\/containers\/gke\//, 'gcr.io/google-samples/'],
  [/^public\.ecr\.aws\/(nginx|ubuntu|amazonlinux)\//, 'docker.io/library/'],
  [/^(mirror\.gcr\.io|public\.ecr\.aws\/docker|registry-1\.docker\.io)\//, 'docker.io/'],
  // Nixery builds an image from the packages in its name.
  [
    /^nixery\.dev(\/(arm64|shell|bash|coreutils|curl|wget|jq|dig|dnsutils|netcat|iputils|procps))+$/,
    'nixery.dev/shell',
  ],
];

const STAND_IN: Omit<Image, 'repository'> = {
  sizeBytes: 50_000_000,
  pullUs: SECOND,
  base: 'unknown',
  tools: BASES.nettools.tools,
  entrypoint: ['/stand-in'],
  cmd: [],
  main: 'stand-in',
  sockets: 'declared',
  tags: ['any'],
};

const EMPTY: Omit<Image, 'repository'> = {
  sizeBytes: 0,
  pullUs: SECOND,
  base: 'scratch',
  tools: [],
  entrypoint: [],
  cmd: [],
  main: '',
  tags: [],
};

/** Applies what a tag changes: `alpine` and `slim` have another base and are smaller. */
function withVariant(image: Image, tag: string): Image {
  if (image.base === 'busybox' && /^1\.2[0-8](\D|$)/.test(tag)) {
    return { ...image, tools: [...image.tools, 'old-nslookup'] };
  }
  const variant = tag.includes('alpine') ? BASES.alpine : tag.includes('slim') && BASES.debian;
  if (!variant || image.base === 'alpine') return image;
  const isBuildpack = image.tools.includes('git');
  const dropped: readonly string[] = isBuildpack ? BASES.buildpack.tools : BASES.debian.tools;
  const own = image.tools.filter((tool) => !dropped.includes(tool));
  return {
    ...image,
    base: variant.base,
    tools: [...variant.tools, ...own, ...(image.main === 'postgres' ? ['bash'] : [])],
    cmd: image.main === 'bash' && variant.base === 'alpine' ? ['/bin/sh'] : image.cmd,
    sizeBytes: Math.round(image.sizeBytes / (isBuildpack ? 8 : 3)),
  };
}

const findRow = memoize((name): Image => {
  const { repository, tag } = parseImageName(name);
  // It cannot be pulled, but builds start from it.
  if (repository === 'docker.io/library/scratch') return { ...EMPTY, repository };
  const key = MIRRORS.reduce((text, [from, to]) => text.replace(from, to), repository);
  const special = tag.split('-').find((word) => TABLE.has(`${key}:${word}`));
  const image = SYSTEM_CATALOGUE.get(key) ?? TABLE.get(special ? `${key}:${special}` : key)?.();
  return image
    ? { ...withVariant(image, tag), env: imageEnv(image, tag) }
    : { ...STAND_IN, repository };
});

/** Returns the facts of an image, or those of a stand-in. */
export const findImage = memoize((name): Image => withDatabaseVersion(findRow(name), name));

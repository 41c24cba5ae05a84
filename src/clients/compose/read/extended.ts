import { ComposeError } from '../Conversion.ts';
import type { ComposeFile } from './ComposeFile.ts';
import type { Item } from './Item.ts';
import { merged } from './merged.ts';

const CHAIN_MAX = 10;

/** Returns a service merged with the services that it `extends`. */
export function extended(file: ComposeFile, service: Item, root = file.root, depth = 0): Item {
  const link = service.get('extends');
  if (!link) return service;
  const name = link.isMap ? link.get('service')?.text() : link.text();
  const path = link.isMap ? link.get('file')?.path() : undefined;
  const baseRoot =
    path === undefined
      ? root
      : file.otherRoot(path, link, path.slice(0, path.search(/(?<=^|[/\\])[^/\\]*$/)));
  const base = baseRoot.get('services')?.get(name ?? '');
  if (!base || depth > CHAIN_MAX)
    throw new ComposeError(link.line, {
      en: '`extends` must refer to an existing service and must not form a cycle.',
      ko: '`extends`에는 이 서비스를 확장하지 않는 다른 서비스를 적어야 합니다.',
    });
  return merged(extended(file, base, baseRoot, depth + 1), service);
}

import { absolutePath, baseName } from '../../../engine/shell/paths.ts';
import { byteLength } from '../../../engine/go/bytes.ts';
import { ComposeError, TOO_LARGE } from '../Conversion.ts';
import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';
import { fileObject, isText } from './fileObject.ts';
import { Names } from './Names.ts';
import type { Made, Member, Project } from './Project.ts';
import { useShared } from './Project.ts';
import { bytesOf, sizeText } from './resources.ts';

/** A volume and where the container has it. Without `source` it is left out. */
export interface Mount {
  readonly mountPath: string;
  /** The name of its claim, ConfigMap or Secret. */
  readonly name?: string;
  readonly source?: object;
  readonly subPath?: string | undefined;
  readonly readOnly?: true | undefined;
}

/** An entry of `volumes`, in either syntax. */
interface Written {
  readonly type: string;
  readonly source: string;
  readonly target: string;
  readonly isReadOnly?: boolean | undefined;
  /** Docker does not fill the volume with the image's files. */
  readonly isNoCopy?: boolean | undefined;
}

function writtenVolume(at: Item): Written {
  if (at.isMap) {
    const [type = 'volume', source = '', target = ''] = ['type', 'source', 'target'].map((key) =>
      at.get(key)?.text(),
    );
    const isNoCopy = at.get('volume')?.get('nocopy')?.flag();
    return { type, source, target, isReadOnly: at.get('read_only')?.flag(), isNoCopy };
  }
  // The colon of a Windows drive separates nothing.
  const [first = '', second, options = ''] = at.text().split(/(?<!^[a-z](?=:[\\/].*:)):/i);
  if (second === undefined) return { type: 'volume', source: '', target: first };
  const type = /^[\w][\w.-]*$/.test(first) ? 'volume' : 'bind';
  const [isReadOnly, isNoCopy] = ['ro', 'nocopy'].map((flag) => options.split(',').includes(flag));
  return { type, source: first, target: second, isReadOnly, isNoCopy };
}

/** Returns the entry of the top level that a service names. */
function declared({ file }: Project, section: string, name: string, at: Item): Item {
  const found = file.root.get(section)?.entry(name);
  if (found) return found;
  throw new ComposeError(at.line, {
    en: `${quoted(name)} is not declared. Add it to the top-level ${quoted(section)} section.`,
    ko: `${quoted(name)}[이/가] 최상위 ${quoted(section)}에 선언되어 있지 않습니다.`,
  });
}

function claimOf(project: Project, by: Member, name: string, at: Item): Made {
  const volume = declared(project, 'volumes', name, at);
  volume.entries();
  const id = `volumes ${name}`;
  const claim = project.shared.get(id);
  if (claim && !by.uses.has(claim))
    project.file.changed(at, {
      en: `**Several services use ${quoted(name)}.** Its PersistentVolumeClaim is ReadWriteOnce, so their Pods must run on the same node.`,
      ko: `**여러 서비스가 ${quoted(name)}[을/를] 씁니다.** 클레임이 ReadWriteOnce이므로 Pod가 한 노드에 있어야 합니다.`,
    });
  return useShared(project, by, { id, from: [at, volume] }, () => ({
    object: {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: project.dataNames.take(name) },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    },
    purpose: {
      en: 'stores the data; adjust 1Gi as needed',
      ko: '데이터를 보관합니다. 1Gi는 필요에 맞게 바꾸세요',
    },
  }));
}

function inMemory(path: string, bytes = 0): Mount {
  const sizeLimit = bytes > 0 ? sizeText(bytes) : undefined;
  return {
    mountPath: absolutePath('/', path),
    source: { emptyDir: { medium: 'Memory', sizeLimit } },
  };
}

/** Returns the mount of an object that `fileObject` made. */
function mountOfFile({ object }: Made, mountPath: string, defaultMode?: number): Mount {
  const { name } = object.metadata;
  const source =
    object.kind === 'Secret'
      ? { secret: { secretName: name, defaultMode } }
      : { configMap: { name, defaultMode } };
  return { mountPath, name, subPath: name, source };
}

/** `kubectl apply` copies an object into an annotation, which holds 256 KiB with its escapes. */
const BOUND_BYTES_MAX = 100_000;

const EXECUTABLE = 0o755;

/** Returns the mount of a text file in the Compose file's folder, as a copy. */
function boundFile(project: Project, by: Member, at: Item, written: Written): Mount | undefined {
  const { file } = project;
  const path = at.path(written.source);
  const content = file.find(path);
  if (content === undefined) return undefined;
  const mountPath = absolutePath('/', written.target);
  if (content === TOO_LARGE || byteLength(content) > BOUND_BYTES_MAX || !isText(content)) {
    file.leftOut(at, {
      en: `**${quoted(path)} is left out:** only text files of up to 100 kB are converted to ConfigMaps. Add this file to the image instead.`,
      ko: `**${quoted(path)}[은/는] 빠집니다.** 100 kB 이하의 텍스트 파일만 ConfigMap이 됩니다. 이미지에 넣으세요.`,
    });
    return { mountPath };
  }
  const inside = file.inside(path)!;
  const isSecret = inside.endsWith('.env') || content.includes('PRIVATE KEY-----');
  const made = useShared(project, by, { id: `bind ${inside}`, from: [at.done()] }, () =>
    fileObject(project.dataNames.take(baseName(inside)), content, isSecret),
  );
  const { kind } = made.object;
  file.changed(at, {
    en: `**${quoted(path)} is copied into a ${kind}.** The container cannot write to it. If you edit the original file, convert again to update the copy.`,
    ko: `**${quoted(path)}[을/를] ${kind}에 복사합니다.** 컨테이너는 이 파일에 쓸 수 없습니다. 원본을 고쳤다면 다시 변환하세요.`,
  });
  return mountOfFile(made, mountPath, content.startsWith('#!') ? EXECUTABLE : undefined);
}

/** Folders that the images of databases leave empty. */
const DATA_FOLDER = /^\/(?:var\/lib\/(?:postgresql(?:\/data)?|mysql)|data\/db)$/;

function volumeMount(project: Project, by: Member, at: Item, written: Written): Mount | undefined {
  const { type, source, target, isReadOnly, isNoCopy } = written;
  if (target === '')
    at.refuse({ en: 'in the form `SOURCE:TARGET`', ko: '대상이 있는 `SOURCE:TARGET`' });
  const mountPath = absolutePath('/', target);
  const option = (key: string): Item | undefined => (at.isMap ? at.get(type)?.get(key) : undefined);
  if (type === 'tmpfs') {
    const size = option('size');
    return inMemory(target, size && bytesOf(size));
  }
  if (type !== 'volume') {
    const copy = boundFile(project, by, at, written);
    if (copy) return copy;
    project.file.leftOut(
      at,
      source.endsWith('docker.sock')
        ? {
            en: '**The Docker socket is left out:** the nodes run containerd, not Docker. To manage containers from a Pod, use the Kubernetes API.',
            ko: '**Docker 소켓은 빠집니다.** 노드는 Docker가 아니라 containerd를 실행합니다. Pod에서 컨테이너를 관리하려면 쿠버네티스 API를 쓰세요.',
          }
        : {
            en: '**A bind mount is left out:** the nodes cannot access files on your computer. Add them to the image, or mount individual files from your project folder, which become ConfigMaps.',
            ko: '**바인드 마운트는 빠집니다.** 노드는 내 컴퓨터의 파일에 접근할 수 없습니다. 파일을 이미지에 넣거나, 프로젝트 폴더의 파일을 하나씩 마운트해 ConfigMap으로 변환하세요.',
          },
    );
    return { mountPath };
  }
  if (source === '') {
    if (by.item.get('read_only')?.flag()) return { mountPath, source: { emptyDir: {} } };
    project.file.leftOut(at, {
      en: "**An anonymous volume is left out:** it would hide the image's files. Data written there is lost when the container restarts. To keep it, use a named volume.",
      ko: '**이름 없는 볼륨은 빠집니다.** 이미지의 파일을 가리기 때문입니다. 그 위치에 쓴 내용은 컨테이너가 재시작되면 사라집니다. 보관하려면 볼륨에 이름을 붙이세요.',
    });
    return undefined;
  }
  const { name } = claimOf(project, by, source, at).object.metadata;
  if (!isNoCopy && !DATA_FOLDER.test(mountPath))
    project.file.changed(at, {
      en: `**The volume starts empty and hides the image's files in ${quoted(mountPath)}.** Unlike Docker, Kubernetes does not copy them into a new volume. If you need them, copy them with an init container.`,
      ko: `**볼륨은 빈 채로 시작하며 이미지의 ${quoted(mountPath)} 폴더를 가립니다.** Docker와 달리 쿠버네티스는 그 파일을 새 볼륨에 복사하지 않습니다. 필요하면 init 컨테이너로 복사하세요.`,
    });
  const subPath = absolutePath('/', option('subpath')?.text() ?? '').slice(1) || undefined;
  const readOnly = isReadOnly || undefined;
  return {
    mountPath,
    name,
    source: { persistentVolumeClaim: { claimName: name } },
    subPath,
    readOnly,
  };
}

function tmpfsMount({ file }: Project, at: Item): Mount {
  const [path = '', options = ''] = at.text().split(':');
  const others = options.split(',').filter((option) => !/^(?:size=|rw$|$)/.test(option));
  if (others.length > 0)
    file.leftOut(at, {
      en: `**${quoted(others.join())} is left out:** an emptyDir volume does not support these mount options.`,
      ko: `**${quoted(others.join())}[은/는] 빠집니다.** emptyDir에는 그런 옵션이 없습니다.`,
    });
  const size = /\bsize=([^,]*)/.exec(options)?.[1];
  return inMemory(path, size === undefined ? 0 : bytesOf(at, size));
}

const PLACEHOLDER = 'change-me';

function contentOf({ file }: Project, entry: Item): string {
  const [path, variable] = [entry.get('file')?.path(), entry.get('environment')?.text()];
  const content =
    entry.get('content')?.text() ??
    (path === undefined
      ? file.variable(variable ?? '', entry.line)
      : file.content(path, entry.line));
  if (content !== undefined) return content;
  const what = quoted(path ?? variable ?? entry.key);
  file.leftOut(entry, {
    en: `**${what} was not found,** so the manifest contains the placeholder ${quoted(PLACEHOLDER)}. Replace it with the real value.`,
    ko: `**${what}[이/가] 없어서** 매니페스트에 ${quoted(PLACEHOLDER)}[을/를] 대신 넣습니다. 실제 값으로 바꾸세요.`,
  });
  return PLACEHOLDER;
}

/** Returns the mount of an entry of `secrets` or `configs`. */
function fileMount(project: Project, by: Member, at: Item): Mount {
  const isSecret = at.key === 'secrets';
  const source = ((at.isMap && at.get('source')) || at).text();
  const entry = declared(project, at.key, source, at);
  const made = useShared(project, by, { id: `${at.key} ${source}`, from: [at, entry] }, () =>
    fileObject(project.dataNames.take(source), contentOf(project, entry), isSecret),
  );
  const target = (at.isMap && at.get('target')?.text()) || source;
  return mountOfFile(made, absolutePath(isSecret ? '/run/secrets' : '/', target));
}

/** Returns all mounts of a service. Of two at one path the later one counts. */
export function mountsOf(project: Project, by: Member): readonly Mount[] {
  const listed = (key: string): readonly Item[] => by.item.get(key)?.list() ?? [];
  const shared = by.item.get('shm_size');
  const volumes = new Map<string, readonly [Item, Written]>();
  for (const at of listed('volumes')) {
    const written = writtenVolume(at);
    const path = absolutePath('/', written.target);
    // A volume that is replaced gets neither a claim nor a note.
    volumes.get(path)?.[0].done();
    volumes.set(path, [at, written]);
  }
  const all = [
    ...[...volumes.values()].flatMap((volume) => volumeMount(project, by, ...volume) ?? []),
    ...(by.item.get('tmpfs')?.oneOrList() ?? []).map((at) => tmpfsMount(project, at)),
    ...(shared ? [inMemory('/dev/shm', bytesOf(shared))] : []),
    ...[...listed('secrets'), ...listed('configs')].map((at) => fileMount(project, by, at)),
  ];
  const names = new Names(all.flatMap((mount) => mount.name ?? []));
  return [...new Map(all.map((mount) => [mount.mountPath, mount])).values()].map((mount) => ({
    ...mount,
    name: mount.name ?? names.take(mount.mountPath),
  }));
}

import { FolderOpen } from 'lucide-react';
import type { ReactNode } from 'react';
import { isCompose } from '../../../clients/kubectl/manifest/isCompose.ts';
import type { RawFile } from '../../../course/lessons/decodeFolder.ts';
import { BYTES_MAX } from '../../../course/lessons/decodeFolder.ts';
import { recognizeFile } from '../../panels/editor/opening/recognizeFile.ts';
import { openIncoming } from '../../panels/editor/opening/incoming.ts';

/**
 * Returns the files that are plainly not for lessons, such as a saved run or a manifest. Unknown files
 * stay with the lessons, whose reader names their mistakes.
 */
async function filesForPage(files: readonly File[]): Promise<readonly File[]> {
  const found = await Promise.all(files.map((file) => recognizeFile(file).catch(() => undefined)));
  const hasCourse = found.some((file) => file?.kind === 'course');
  return files.filter((_, index) => {
    const { kind = 'tooLarge', text = '' } = found[index] ?? {};
    if (kind === 'other') return !hasCourse && (/^apiVersion:/m.test(text) || isCompose(text));
    return kind !== 'course' && kind !== 'progress' && kind !== 'tooLarge';
  });
}

async function rawFile(file: File): Promise<RawFile> {
  const buffer = await file
    .slice(0, BYTES_MAX + 1)
    .arrayBuffer()
    .catch(() => undefined);
  return [file.name, buffer && new Uint8Array(buffer)];
}

interface Props {
  readonly dataId: string;
  readonly accept?: string;
  readonly multiple?: boolean;
  readonly onFiles: (files: readonly RawFile[]) => void;
  readonly children: ReactNode;
}

/** A button that reads files for lessons. Any other file opens as if it were dropped. */
export function FileButton({ dataId, accept, multiple, onFiles, children }: Props) {
  const read = async (input: HTMLInputElement): Promise<void> => {
    const chosen = [...(input.files ?? [])];
    const others = await filesForPage(chosen);
    const files = await Promise.all(chosen.filter((file) => !others.includes(file)).map(rawFile));
    input.value = '';
    if (others.length > 0) await openIncoming(others);
    if (files.length > 0) onFiles(files);
  };
  return (
    <label className="btn file-button holds-input">
      <FolderOpen size={14} aria-hidden />
      {children}
      <input
        type="file"
        className="sr"
        data-id={dataId}
        accept={accept}
        multiple={multiple}
        onChange={(e) => void read(e.currentTarget)}
      />
    </label>
  );
}

import { FolderOpen } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RawFile } from '../../../../lessons/decodeFolder.ts';
import { BYTES_MAX } from '../../../../lessons/decodeFolder.ts';

async function rawFile(file: File): Promise<RawFile> {
  const buffer = await file
    .slice(0, BYTES_MAX + 1)
    .arrayBuffer()
    .catch(() => undefined);
  return [file.name, buffer && new Uint8Array(buffer)];
}

interface Props {
  readonly dataId: string;
  readonly accept: string;
  readonly multiple?: boolean;
  readonly onFiles: (files: readonly RawFile[]) => void;
  readonly children: ReactNode;
}

/** A button that reads files of the visitor. */
export function FileButton({ dataId, accept, multiple, onFiles, children }: Props) {
  const read = async (input: HTMLInputElement): Promise<void> => {
    const files = await Promise.all([...(input.files ?? [])].map(rawFile));
    input.value = '';
    if (files.length > 0) onFiles(files);
  };
  return (
    <label className="btn file-button">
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

import { FolderOpen } from 'lucide-react';
import type { ReactNode } from 'react';
import { FILE_MAX } from '../../../lessons/readDocument.ts';
import type { Folder } from '../../../lessons/readLesson.ts';

/** A file above this many bytes certainly exceeds the character limit. */
const BYTES_MAX = 3 * FILE_MAX + 4;

interface Props {
  readonly dataId: string;
  readonly accept: string;
  readonly multiple?: boolean;
  readonly onFiles: (folder: Folder) => void;
  readonly children: ReactNode;
}

/** A button that reads text files of the visitor. */
export function FileButton({ dataId, accept, multiple, onFiles, children }: Props) {
  const read = async (input: HTMLInputElement): Promise<void> => {
    const files = [...(input.files ?? [])];
    const texts = await Promise.all(
      files.map((f) =>
        f
          .slice(0, BYTES_MAX)
          .text()
          .catch(() => ''),
      ),
    );
    input.value = '';
    if (files.length > 0) onFiles(Object.fromEntries(files.map((f, i) => [f.name, texts[i]!])));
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

import { useTranslation } from 'react-i18next';
import type { ListedFile } from './listFiles.ts';
import './fileChoice.css';

interface Props {
  readonly files: readonly ListedFile[];
  readonly excluded: ReadonlySet<string>;
  readonly onTick: (names: readonly string[], isTicked: boolean) => void;
}

function Remark({ file }: { file: ListedFile }) {
  const { t } = useTranslation('fileChoice');
  const { hasSecret, isPrivate, isGone, sources } = file;
  const remarks = [
    hasSecret ? t('secret') : isPrivate && t('private'),
    isGone ? t('gone') : sources[0] !== undefined && t('madeFrom', { name: sources[0] }),
  ];
  const isWarning = hasSecret || isPrivate || isGone;
  return <small data-warns={isWarning || undefined}>{remarks.filter(Boolean).join(' · ')}</small>;
}

/** Lists files, each with a checkbox that includes it in what is shared. */
export function FileChoice({ files, excluded, onTick }: Props) {
  const { t } = useTranslation('fileChoice');
  if (files.length === 0) return null;
  const isTicked = ({ name }: ListedFile): boolean => !excluded.has(name);
  const counts = { chosen: files.filter(isTicked).length, all: files.length };
  return (
    <fieldset className="share-files" data-id="share/files">
      <legend>{t('files', counts)}</legend>
      <ul>
        {files.map((file) => (
          <li key={file.name}>
            <label>
              <input
                type="checkbox"
                checked={isTicked(file)}
                onChange={(e) => onTick([file.name], e.target.checked)}
              />
              <code>{file.name}</code>
            </label>
            <Remark file={file} />
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

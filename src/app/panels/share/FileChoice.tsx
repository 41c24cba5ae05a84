import { useTranslation } from 'react-i18next';
import { editorText, readContent } from '../editor/fileContents.ts';
import { hasSecret } from './secrets.ts';

interface Props {
  readonly names: readonly string[];
  readonly privateNames: ReadonlySet<string>;
  readonly chosen: readonly string[];
  readonly onToggle: (name: string) => void;
}

/** Lists the editor's files, each with a checkbox that includes it in what is shared. */
export function FileChoice({ names, privateNames, chosen, onToggle }: Props) {
  const { t } = useTranslation('share');
  const warning = (name: string): string | undefined => {
    const decoded = editorText(name, readContent(name) ?? '');
    if ('text' in decoded && hasSecret(decoded.text)) return t('files.secret');
    return privateNames.has(name) ? t('files.env') : undefined;
  };
  return (
    <fieldset className="share-files" data-id="share/files">
      <legend>{t('files', { chosen: chosen.length, all: names.length })}</legend>
      <ul>
        {names.map((name) => (
          <li key={name}>
            <label>
              <input
                type="checkbox"
                checked={chosen.includes(name)}
                onChange={() => onToggle(name)}
              />
              <code>{name}</code>
            </label>
            <small>{warning(name)}</small>
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

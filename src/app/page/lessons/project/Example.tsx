import { useTranslation } from 'react-i18next';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import { YamlLine } from '../../../base/kit/YamlLine.tsx';
import './project.css';

/** YAML to read, in the editor's colours. */
export function YamlText({ text }: { text: string }) {
  return (
    <Verbatim className="code-block">
      {text.split('\n').map((line, index) => (
        <div key={index}>
          <YamlLine text={line} />
          {'\n'}
        </div>
      ))}
    </Verbatim>
  );
}

/** A task's example of YAML. */
export function Example({ text }: { text: string }) {
  const { t } = useTranslation('project');
  return (
    <figure className="task-yaml task-example" aria-live="off" data-id="lesson/example">
      <figcaption>{t('example')}</figcaption>
      <YamlText text={text} />
    </figure>
  );
}

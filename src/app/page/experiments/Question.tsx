import { controlVariables } from '../../../course/lessons/experiment/choices.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { Loading } from '../../base/kit/Loading.tsx';
import { NARROW, useMedia } from '../../base/kit/useMedia.ts';
import { ExperimentText } from './ExperimentText.tsx';
import type { ExperimentProps } from './ExperimentProps.ts';
import './question.css';

/** Returns how a layout is arranged in this window. */
export function useForm(layout: ExperimentProps['layout']): 'wide' | 'phone' | 'embed' | 'slide' {
  const isNarrow = useMedia(NARROW);
  if (layout !== 'page') return layout;
  return isNarrow ? 'phone' : 'wide';
}

/** The question, and the lead that says what happens in the experiment. */
export function Question({ experiment, layout, choices = {} }: ExperimentProps) {
  const { question, lead, language } = experiment;
  const vars = controlVariables(experiment, choices);
  return (
    <div className="experiment-question">
      <h2>
        <ExperimentText text={question} language={language} />
      </h2>
      {lead && layout !== 'slide' && (
        <p>
          <ExperimentText text={lead} vars={vars} language={language} />
        </p>
      )}
    </div>
  );
}

/** Shows the question in its final place while the controls and the picture are downloaded. */
export function EarlyQuestion(
  props: Pick<ExperimentProps, 'layout'> & { question: Text | undefined },
) {
  const form = useForm(props.layout);
  const question = props.question && (
    <div className="experiment-question">
      <h2>
        <ExperimentText text={props.question} language="en" />
      </h2>
    </div>
  );
  return (
    <div className="experiment" data-form={form} aria-busy>
      {form === 'wide' ? <div className="experiment-side">{question}</div> : question}
      <Loading />
    </div>
  );
}

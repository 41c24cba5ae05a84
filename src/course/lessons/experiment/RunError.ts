import type { RunFailure } from './ExperimentRun.ts';

const REASONS = {
  step: {
    en: 'A step failed, so this run has no result.',
    ko: '단계 하나가 실패해서 실행 결과가 없습니다.',
  },
  name: {
    en: 'This experiment refers to a note or result that does not exist. Check the spelling.',
    ko: '실험에 알 수 없는 노트나 결과 이름이 있습니다. 철자를 확인하세요.',
  },
  endless: {
    en: 'This run took too long and was stopped.',
    ko: '실행이 너무 오래 걸려 중단했습니다.',
  },
  download: {
    en: 'Part of the simulator could not be downloaded. Check your connection.',
    ko: '시뮬레이터의 일부를 내려받지 못했습니다. 네트워크 연결을 확인하세요.',
  },
  crash: { en: 'The simulator stopped unexpectedly.', ko: '시뮬레이터가 예기치 않게 멈췄습니다.' },
  unreadable: {
    en: 'The result of this run could not be read.',
    ko: '실행 결과를 읽지 못했습니다.',
  },
};

/** Ends a run of an experiment. Its message has the details. */
export class RunError extends Error {
  readonly reason: keyof typeof REASONS;

  constructor(reason: keyof typeof REASONS, detail: string) {
    super(detail);
    this.reason = reason;
  }
}

/** Describes what a run has thrown. */
export function failureOf(error: unknown): RunFailure {
  const isUnloaded = error instanceof Error && 'code' in error && error.code === 'NotLoaded';
  const other = isUnloaded ? 'download' : 'unreadable';
  const reason = error instanceof RunError ? error.reason : other;
  const detail = error instanceof Error ? error.message : String(error);
  return { says: REASONS[reason], detail, canRetry: reason !== 'step' && reason !== 'name' };
}

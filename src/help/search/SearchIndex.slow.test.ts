import entries from 'virtual:search-entries';
import { describe, expect, it } from 'vitest';
import BEGINNERS from './beginnerQuestions.txt?raw';
import ANSWERED from './experimentQuestions.txt?raw';
import { loadSearch } from './loadSearch.ts';
import QUESTIONS from './questions.txt?raw';
import type { SearchLanguage } from './SearchEntry.ts';

const search = await loadSearch();

const languageOf = (text: string): SearchLanguage => (/[가-힣]/.test(text) ? 'ko' : 'en');

function topThree(query: string): readonly string[] {
  return search
    .find(query, languageOf(query))
    .slice(0, 3)
    .map(({ url }) => url);
}

/** Returns the first result's experiment, or else "none" and, for a paragraph, its chapter/step. */
function firstLabels(query: string): readonly string[] {
  const [url = ''] = topThree(query);
  const paragraph = /(?:chapter|more)-([^&]+)&read=1&step=([^.]+)/.exec(url)?.slice(1).join('/');
  return [/experiment=([^&]+)/.exec(url)?.[1] ?? 'none', ...(paragraph ? [paragraph] : [])];
}

function isMissed([question = '', answers = '']: readonly string[]): boolean {
  return !firstLabels(question).some((label) => answers.split(' ').includes(label));
}

describe('the search', () => {
  it.each([
    ['DNS', /dns|lookup|service-unreachable/],
    ['taint', /experiment=pending/],
    ['롤링 업데이트', /experiment=rollout/],
    ['파드', /[pP]od/],
    ['Pending', /experiment=pending/],
  ])('leads from %s to a picture or a lesson', (query, url) => {
    const [first] = search.find(query, languageOf(query));
    expect(first!.kind).not.toBe('manual');
    expect(first!.url).toMatch(url);
  });

  // The margins let the experiments be edited without retuning the ranking.
  it.each([
    ['the experiment that answers a question', false, 0.05],
    ['no experiment for a question about something else', true, 0.12],
  ])('puts %s first', (_, isUnrelated, margin) => {
    const questions = ANSWERED.split('\n')
      .filter((line) => line.includes(' | ') && line.endsWith('| none') === isUnrelated)
      .map((line) => line.split(' | '));
    const missed = questions.filter(isMissed);
    expect(missed.length / questions.length, missed.join('\n')).toBeLessThanOrEqual(margin);
  });

  // The margin lets the chapters be edited without retuning the ranking.
  it('answers 27 of a beginner’s 30 questions with the picture of its first result', () => {
    const questions = BEGINNERS.split(/\r?\n/).filter((line) => line.includes(' | '));
    const missed = questions.map((line) => line.split(' | ')).filter(isMissed);
    expect(questions).toHaveLength(30);
    expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(3);
  });

  it.each(['how to create a configmap', '컨피그맵 만드는 법'])(
    'shows the command for %s',
    (query) => {
      const [first] = search.find(query, languageOf(query));
      expect(first!.snippet.map(({ text }) => text).join('')).toContain('kubectl create configmap');
    },
  );

  it.each([
    ['HPA가 파드를 안 줄여요', 'step=scale-down'],
    ['HPA 파드가 안 줄어들어요', 'step=scale-down'],
    ['HPA is not scaling down', 'step=scale-down'],
    ['HPA가 파드를 안 늘려요', 'experiment=autoscaler'],
    ['run my app on a real cluster', 'lecture=real-cluster'],
  ])('answers %s first with %s', (query, url) => {
    expect(topThree(query)[0]).toContain(url);
  });

  it('shows the question as the title of its answer', () => {
    expect(search.find('are Secrets encrypted', 'en')[0]).toMatchObject({
      title: expect.stringMatching(/Secret.*\?/),
      url: expect.stringContaining('step=base64.2'),
    });
  });

  it.each([
    ['endpoints are empty', 'service-unreachable', '&case=no-endpoints'],
    ['OOMKilled', 'limits', '&case=oom-killed'],
    ['인그레스 503', 'ingress', '&case=unavailable'],
    ['requests vs limits', 'limits', ''],
  ])('offers only the case of an experiment that %s asks about', (query, id, values) => {
    const language = languageOf(query);
    const urls = search.find(query, language).map(({ url }) => url);
    expect(urls.filter((url) => url.includes(`experiment=${id}`))).toEqual([
      `?lang=${language}&experiment=${id}${values}`,
    ]);
  });

  it.each([
    ['import my own YAML file', 'docs/page.html#files'],
    ['클러스터 초기화', 'docs/page.ko.html#클러스터-초기화'],
    ['create vs apply', 'docs/terminal.html#how-kubectl-apply-and-create-differ'],
    ['dark mode', 'docs/page.html#language-and-theme'],
    ['아이패드에서도 되나요', 'docs/page.ko.html#브라우저와-기기'],
    ['설치 안 하고 쓸 수 있어요?', 'docs/page.ko.html#브라우저와-기기'],
    ['학원 수업에 무료로 써도 되나요', 'docs/teachers.ko.html#비용과-라이선스'],
    ['jsonpath로 파드 IP만 뽑는 법', 'docs/terminal.ko.html#kubectl-출력-형식'],
    ['reorder slides', 'docs/lectures.html#revising-slides'],
    ['hide notes from students', 'docs/lectures.html#sharing-a-lecture'],
    ['슬라이드 만들기', 'docs/lectures.ko.html#강의-기록하기'],
  ])('leads from %s to the right section of a long page', (query, url) => {
    expect(topThree(query)).toContain(url);
  });

  it.each(['timeline', '타임라인', 'Gantt chart'])('leads from %s to Pods over time', (query) => {
    expect(topThree(query).join()).toContain('show=time');
  });

  it.each(['local image', 're-pull', '로컬 이미지'])(
    'leads from %s to where an image comes from',
    (query) => {
      expect(topThree(query).join()).toMatch(/experiment=(local-image|same-tag)/);
    },
  );

  it.each(['memory leak', 'bad version', '메모리 누수', '불량 버전', '잘못된 버전'])(
    'leads from %s to the description of images',
    (query) => {
      expect(topThree(query)).toContain('docs/containers.html#describe-what-an-image-does');
    },
  );

  it.each(['slow start', '느린 시작'])(
    'leads from %s to its experiment, and to the manual',
    (query) => {
      const [first, ...rest] = search.find(query, languageOf(query)).map(({ url }) => url);
      expect(first).toContain('experiment=slow-start');
      expect(rest).toContain('docs/containers.html#describe-what-an-image-does');
    },
  );

  it.each([
    ['스케줄', '스케 스켖 스케주'],
    ['서비스', '섭 서비 서빗'],
    ['네트워크', '네트 네틍 네트우 네트워 네트웤'],
    ['인그레스', '인그 인글 인그레 인그렛'],
    ['롤백', '롧 롤배'],
  ])('keeps finding results while an input method composes %s', (_, forms) => {
    expect(forms.split(' ').filter((form) => topThree(form).length === 0)).toEqual([]);
  });

  // The margin lets the manual be edited without retuning the ranking.
  it.each(['en', 'ko'])('answers 27 of 30 questions within three results (%s)', (language) => {
    const questions = QUESTIONS.split(/\r?\n/)
      .filter((line) => line.includes(' | ') && languageOf(line) === language)
      .map((line) => line.split(' | '));
    const missed = questions.filter(([question = '', answers = '']) => {
      const urls = topThree(question).join(' ');
      return !answers.split(' ').some((answer) => urls.includes(answer));
    });
    expect(questions).toHaveLength(30);
    expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(3);
  });

  it.each([
    ['롤링업데이트를', '롤링 업데이트'],
    ['네임 스페이스에서는', '네임스페이스'],
    ['인그래스', '인그레스'],
    ['디플로ㅇ', '디플로이먼트'],
    ['볼륨'.normalize('NFD') + ' 삭제', '볼륨 삭제'],
    ['every 10 minutes', 'every minute'],
    ['draining the nodes', 'drain node'],
    ['kustom', 'kustomize'],
    ['ingerss', 'ingress'],
  ])('understands %s as %s', (typed, meant) => {
    expect(topThree(typed)).toContain(topThree(meant)[0]);
  });

  it.each(['NodePort', 'Ingress vs LoadBalancer', '노드포트'])(
    'opens a Service for %s',
    (query) => {
      expect(topThree(query).join(' ')).toMatch(/experiment=(service-types|ingress)/);
    },
  );

  it.each([
    ['`selector` does not match template `labels`', 'errors.html#labels'],
    ['error converting yaml to json', 'errors.html#yaml'],
    ['the server doesn’t have a resource type “shop” 이게 뭔가요', 'errors.ko.html#resourceType'],
    ['Error: INSTALLATION FAILED: cannot re-use a name that is still in use', '#releaseTaken'],
    ['EXTERNAL-IP stuck on <pending>', 'chapter-ingress&read=1&step=pending'],
    ['파드 삭제가 왜 30초나 걸리나요', 'chapter-updates&read=1&step=grace-period'],
    ['마스터 노드 죽으면 서비스도 같이 죽나요?', 'control-plane'],
    ['파드가 Evicted 됐어요', 'chapter-resources&read=1&step=eviction'],
    ['yaml 들여쓰기 에러 나요', 'errors.ko.html#yaml'],
    ['why does my pod with a toleration land on a normal node', 'case=affinity'],
    ['CrashLoopBackOff', 'case=crash-loop'],
    ['where is my data stored?', 'volume'],
    ['파드에서 localhost로 DB 접속이 안돼요', 'chapter-services&read=1&step=localhost'],
    ['도커 컴포즈 쓰면 되는데 쿠버네티스 왜 써요', 'chapter-why&read=1&step=by-hand'],
    ['파드에서 클라이언트 IP가 안 보여요', 'chapter-proxy&read=1&step=source-address'],
    ['my container keeps restarting', 'experiment=ubuntu'],
    ['job is stuck', '#why-a-job'],
    ['Job이 안 끝나요', '#why-a-job'],
  ])('answers %s with its first result', (query, url) => {
    const [first] = search.find(query, languageOf(query));
    expect(first).toMatchObject({ url: expect.stringContaining(url), isWeak: false });
  });

  it('leaves out the help that an exam does not allow', () => {
    const results = search.find('unknown flag: --al', 'en', () => false);
    expect(results.map(({ kind }) => kind)).not.toContain('error');
  });

  it.each(['sync my app with Argo CD', 'Kafka consumer lag alerts', '젠킨스로 자동 배포하는 법'])(
    'has no good match for %s',
    (query) => {
      expect(search.find(query, languageOf(query)).filter(({ isWeak }) => !isWeak)).toEqual([]);
    },
  );

  it('lets the other words decide what an ambiguous word means', () => {
    expect(topThree('YAML 파일 가져오기')).toContain('docs/page.ko.html#파일');
    expect(topThree('이미지 가져오기')).toContain(
      '?lang=ko&lecture=chapter-pods&read=1&step=registry',
    );
  });

  it('does not mistake an unknown word for a typo of another word', () => {
    expect(search.find('saint', 'en').map(({ url }) => url)).not.toContain(topThree('taint')[0]);
  });

  it('returns each page of the manual once, in Korean if it is translated', () => {
    const results = search.find('학생 강의 준비', 'ko').filter(({ kind }) => kind === 'manual');
    const pages = results.map(({ url }) => url.split('.')[0]);
    expect(pages).toEqual([...new Set(pages)]);
    expect(results[pages.indexOf('docs/teachers')]!.url).toContain('.ko.html');
  });

  it('finds every experiment, case, picture, lesson and template by its title in both languages', () => {
    const titled = entries.filter(({ page }) => !/^(manual|lecture)\//.test(page));
    const missed = (['en', 'ko'] as const).flatMap((language) =>
      titled
        .flatMap((entry) => [entry, ...(entry.cases?.slice(1) ?? [])])
        .map(({ title }) => title[language]!)
        .filter((title) => !search.find(title, language).some((found) => found.title === title)),
    );
    expect(missed).toEqual([]);
  });

  it('links pictures only to slides that exist', () => {
    const slides = entries.filter(({ page }) => page.startsWith('lecture/')).map(({ url }) => url);
    const linked = entries.map(({ url }) => url).filter((url) => url.startsWith('?lecture='));
    expect(linked.filter((url) => !slides.includes(url))).toEqual([]);
  });

  it('highlights a word that was typed in the other language', () => {
    expect(search.find('파드', 'en')[0]!.snippet).toContainEqual({ text: 'Pod', isMatch: true });
  });

  it('does not show the answer of a troubleshooting lesson', () => {
    const lesson = search
      .find('CoreDNS scaled to 0', 'en')
      .find(({ url }) => url.endsWith('broken-dns'));
    expect(JSON.stringify(lesson)).not.toContain('CoreDNS');
  });

  it.each(['', '  ', '(*[\\', 'qqqzzzxxx', '뷁뷁뷁', 'q'.repeat(100_000)])(
    'finds nothing for meaningless input %#',
    (query) => {
      expect(search.find(query, 'en')).toEqual([]);
    },
  );
});

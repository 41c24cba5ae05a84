// Shows the fallback text of index.html when the page cannot start. Old browsers must be able to
// parse this file, so it is not a module and is not built. The text is gone once the page starts.
(function () {
  var words = document.getElementById('plain-words');
  if (!words) return;
  var asked = /[?&]lang=(ko|en)/.exec(location.search);
  var korean = asked ? asked[1] === 'ko' : navigator.language.indexOf('ko') === 0;
  var other = words.querySelector(korean ? '[lang=en]' : '[lang=ko]');
  words.removeChild(other);
  var reload = words.querySelector('button');
  reload.textContent = korean ? '새로고침' : 'Reload';
  reload.hidden = false;
  reload.addEventListener('click', function () {
    location.reload();
  });

  function show(error) {
    words.className = 'shown';
    words.querySelector('pre').textContent += error + '\n';
  }
  window.addEventListener(
    'error',
    function (e) {
      if (e.target && e.target.tagName === 'SCRIPT') show(e.target.src);
      else if (e.message) show(e.message);
    },
    true,
  );
  window.addEventListener('unhandledrejection', function (e) {
    show(String(e.reason));
  });
})();

// Shows the figure in this page's URL, scaled to fit. This is a classic script, because a sandboxed frame can load
// modules only from a server that sends CORS headers.
const frame = document.querySelector('iframe');

function resize() {
  frame.style.scale = Math.min(innerWidth / frame.width, innerHeight / frame.height);
}

function load(page) {
  frame.src = page + location.search + location.hash;
}

resize();
addEventListener('resize', resize);
// Without those headers this request fails too. The offline file is larger, but loads no modules.
fetch('embed.js', { method: 'HEAD' }).then(
  () => load('playground/'),
  () => load('file/playground/'),
);

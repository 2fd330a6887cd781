const form = document.querySelector("form");

async function show() {
    const notes = await (await fetch("/api/notes")).json();
    const items = notes.map(text => Object.assign(document.createElement("li"), { textContent: text }));
    document.querySelector("ul").replaceChildren(...items);
}

form.addEventListener("submit", async event => {
    event.preventDefault();
    await fetch("/api/notes", { method: "POST", body: new URLSearchParams(new FormData(form)) });
    form.reset();
    await show();
});

await show();

// For browsers that cannot parse the page's scripts, so it is ES5 and no module. Others get src/web/app/startup/reader.ts.
(function () {
    function explain() {
        var app = document.getElementById("app");
        if (!app || app.firstChild) return;
        var message = document.createElement("p");
        message.setAttribute("role", "alert");
        message.style.margin = "2em";
        message.style.fontSize = "18px";
        message.appendChild(
            document.createTextNode(
                "This browser cannot read Drydock's scripts, probably because it is too old. " +
                    "Open this page in a current Chrome, Edge, Firefox or Safari.",
            ),
        );
        app.appendChild(message);
    }
    function explainIfSyntax(error) {
        if (error && error.name === "SyntaxError") explain();
    }
    if (!("noModule" in document.createElement("script"))) return explain();
    window.addEventListener("error", function (event) {
        explainIfSyntax(event.error);
    });
    window.addEventListener("unhandledrejection", function (event) {
        explainIfSyntax(event.reason);
    });
})();

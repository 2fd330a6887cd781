<settings>
  <mirrors>
    <!-- Plain HTTP: the requests end in the page, and TLS is slow on an emulated CPU. -->
    <mirror>
      <id>sandbox</id>
      <mirrorOf>central</mirrorOf>
      <url>http://mirror.lab/maven2/</url>
    </mirror>
  </mirrors>
</settings>

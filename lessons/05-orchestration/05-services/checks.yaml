deploy:
  goal: the Deployment menu runs your image menu:1
  points: 1
  expect:
    - image: { ref: "menu:1" }
    - kubernetes: { kind: Deployment, name: menu, image: "menu:1", within: 120 }
  wrong:
    - name: only a dry run
      run: ["kubectl apply -f deployment.yaml --dry-run=client"]
      code: kubernetes.missing
  observe:
    deployed:
      prints: ["deployment.apps/menu created", "successfully rolled out"]
  hints:
    - "The image has to exist before a Pod can start from it."
    - "Build it with the name and tag that deployment.yaml uses, then apply that file."
    - |
      ```bash run
      docker build -t menu:1 .
      kubectl apply -f deployment.yaml
      ```

name:
  goal: the till gets the page from http://menu/
  points: 2
  open: graph
  needs: [deploy]
  questions:
    cause:
      ask: "Why does the request fail?"
      choices:
        - "The Service's selector matches no Pod"
        - "The name menu does not resolve"
        - "port and targetPort must be equal"
        - "The till is in another namespace"
      review:
        ask: "A client Pod, the till, can't reach the Service menu. The name resolves and the menu's Pods are ready, but the Service has no endpoints. Why does the request fail?"
        explain: "A Service's endpoints are the ready Pods whose labels match its selector. Compare the selector with the Pods' labels."
  expect:
    - kubernetes: { kind: Service, name: menu, fields: { "spec.ports[0].port": 80 }, within: 60 }
    - kubernetes: { kind: Pod, name: till, within: 60 }
    - script:
        name: a repaired Service, which also finds later Pods
        reads: true
        run: |
          ! curl -s --unix-socket /run/kubernetes-api.sock http://localhost/api/v1/namespaces/default/services/menu | grep -Eq '"app": ?"canteen"' ||
            { echo "The Service still selects app=canteen, and the Deployment's next Pod won't have that label. Fix service.yaml, and apply it."; exit 1; }
    - command: { ran: "kubectl exec ...", prints: "Served by: menu-", wanted: "the menu page, requested from the till with `kubectl exec`" }
    - answer:
        question: cause
        accept: "The Service's selector matches no Pod"
        explain: "Read the Service's Selector and Endpoints lines, and then the Pods' labels."
  why:
    kubernetes.wrong-field: "The address `http://menu/` means port 80, but the Service has a different `port`. Set it to 80 in service.yaml, and apply the file."
  wrong:
    - name: the colleague's selector
      run: ["kubectl apply -f service.yaml"]
      code: kubernetes.no-match
    - name: relabels the Pod
      run: ["kubectl label --overwrite pods -l app=menu app=canteen"]
      code: script.failed
      undo: ["kubectl delete pods -l app=canteen", "kubectl rollout status deployment/menu --timeout=180s"]
    - name: makes port equal to targetPort
      run: ["sed 's/canteen/menu/; s/port: 80$/port: 8080/' service.yaml | kubectl apply -f -"]
      code: kubernetes.wrong-field
      undo: ["kubectl delete service menu"]
    - name: no till, and the page requested in the menu's own Pod
      run: ["sed s/canteen/menu/ service.yaml | kubectl apply -f -", "kubectl exec deployment/menu -- wget -qO- -T 20 http://127.0.0.1:8080/"]
      code: kubernetes.missing
  observe:
    resolves:
      prints: ["Name: ... menu.default.svc.cluster.local", "Address: 10.96.0."]
    compare:
      prints: ["Selector: ... app=canteen", "menu- ... app=menu"]
    repaired:
      first: ["#: save selector.yaml as service.yaml"]
      prints: ["Today: no dish yet", "Served by: menu-"]
      proves: { cause: "The Service's selector matches no Pod" }
      within: 60
  hints:
    - "The Service's Endpoints line is empty. How does a Service choose its Pods?"
    - "The selector in service.yaml has to match the labels of the Pod template in deployment.yaml."
    - |
      The selector matches no Pod. Change `app: canteen` to `app: menu` in service.yaml, and save. Then:

      ```bash run
      kubectl apply -f service.yaml -f till.yaml
      kubectl wait --for=condition=Ready pod/till --timeout=180s
      kubectl exec till -- wget -qO- -T 5 http://menu/
      ```

node-port:
  goal: the menu responds on port 30080 of the node
  points: 2
  needs: [name]
  expect:
    - kubernetes: { kind: Service, name: menu, fields: { "spec.type": NodePort }, within: 60 }
    - script:
        name: the menu page on port 30080
        reads: true
        timeout: 120
        run: |
          curl -s --unix-socket /run/kubernetes-api.sock http://localhost/api/v1/namespaces/default/services/menu | grep -Eq '"nodePort": ?30080' ||
            { echo "The Service menu doesn't have node port 30080. Set it in service.yaml, and apply the file."; exit 1; }
          curl -fs -m 5 --retry 8 --retry-delay 2 --retry-all-errors http://127.0.0.1:30080/ | grep -q 'Served by: menu-' ||
            { echo "Port 30080 doesn't show the menu. Check that targetPort is the port that the Pod listens on."; exit 1; }
  wrong:
    - name: another node port
      run: ["kubectl patch service menu -p '{\"spec\": {\"type\": \"NodePort\", \"ports\": [{\"port\": 80, \"nodePort\": 30081}]}}'"]
      code: script.failed
  hints:
    - "One field says what type of Service this is. The other chooses the port on the node; without it, Kubernetes picks a free one."
    - "`type` goes directly under `spec`. `nodePort` goes next to `port` and `targetPort`."
    - |
      ```yaml save=service.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: menu
      spec:
        type: NodePort
        selector:
          app: menu
        ports:
          - port: 80
            targetPort: 8080
            nodePort: 30080
      ```

      ```bash run
      kubectl apply -f service.yaml
      ```

settings:
  goal: the page offers Fish pie from a ConfigMap, and has its key from a Secret
  points: 2
  needs: [node-port]
  questions:
    stale:
      ask: "DISH changes to Fish pie in the ConfigMap. What will the page show?"
      choices:
        - "Lentil soup, until the container is replaced"
        - "Fish pie, from the next request on"
        - "Fish pie, because Kubernetes restarts the Pod"
      review:
        ask: "A Pod's page shows the environment variable DISH, which comes from a ConfigMap. You change it there from Lentil soup to Fish pie. What does the page show?"
        explain: "A process gets its environment when it starts, and changing a ConfigMap restarts nothing. `kubectl rollout restart` replaces the Pods."
  expect:
    - answer:
        question: stale
        accept: "Lentil soup, until the container is replaced"
        explain: "The dish is an environment variable. When does a process get its environment? And has the Pod template changed?"
    - kubernetes: { kind: Deployment, name: menu, within: 120 }
    - script:
        name: a page with Fish pie and a supplier key
        reads: true
        timeout: 120
        run: |
          get() { curl -s --unix-socket /run/kubernetes-api.sock "http://localhost/$1"; }
          deployment=$(get apis/apps/v1/namespaces/default/deployments/menu)
          echo "$deployment" | grep -Eq '"configMap(Key)?Ref"' || { echo "The Deployment menu doesn't take any variables from a ConfigMap. Add envFrom to deployment.yaml, and apply it."; exit 1; }
          echo "$deployment" | grep -Eq '"secret(Key)?Ref"' || { echo "The Deployment menu doesn't take any variables from a Secret. Add a secretRef to deployment.yaml, and apply it."; exit 1; }
          ! echo "$deployment" | tr -d ' \n' | grep -Eq '"name":"(DISH|SUPPLIER_KEY)","value":' ||
            { echo "The Deployment menu sets DISH or SUPPLIER_KEY itself, which overrides the ConfigMap or the Secret."; exit 1; }
          settings=$(get api/v1/namespaces/default/configmaps/menu)
          echo "$settings" | grep -q 'Fish pie' || { echo "The ConfigMap menu doesn't say Fish pie yet."; exit 1; }
          ! echo "$settings" | grep -q '"SUPPLIER_KEY":' ||
            { echo "The ConfigMap menu holds SUPPLIER_KEY. The key is confidential, so keep it only in the Secret."; exit 1; }
          for attempt in 1 2 3 4 5 6; do
            page=$(curl -fs -m 5 http://127.0.0.1:30080/)
            echo "$page" | grep -q 'Today: Fish pie' && break
            sleep 2
          done
          echo "$page" | grep -q 'Today: Fish pie' || { echo "Port 30080 doesn't show Fish pie. Has the Pod been replaced since the ConfigMap changed?"; exit 1; }
          echo "$page" | grep -q 'Supplier key: set' || { echo "The app can't see a variable called SUPPLIER_KEY. Check that the key in your Secret has exactly that name."; exit 1; }
  wrong:
    - name: a ConfigMap that no Pod uses
      run: ["kubectl create configmap menu --from-literal=DISH='Fish pie'"]
      code: script.failed
      undo: ["kubectl delete configmap menu"]
    - name: the dish written into the Deployment
      run:
        - "kubectl create configmap menu --from-literal=DISH='Fish pie'; kubectl create secret generic supplier --from-literal=SUPPLIER_KEY=parsley"
        - "#: save settings.yaml"
        - "kubectl set env --local -f settings.yaml -o yaml DISH='Fish pie' | kubectl apply -f -"
      code: script.failed
      undo: ["kubectl delete configmap/menu secret/supplier"]
    - name: the key in the ConfigMap, and an empty Secret
      run:
        - "kubectl create configmap menu --from-literal=DISH='Fish pie' --from-literal=SUPPLIER_KEY=parsley; kubectl create secret generic supplier"
        - "kubectl apply -f settings.yaml"
      code: script.failed
      undo: ["kubectl apply -f deployment.yaml", "kubectl rollout status deployment/menu --timeout=180s", "kubectl delete configmap/menu secret/supplier"]
  observe:
    soup:
      first: ["#: save settings.yaml as deployment.yaml"]
      prints: ["Today: Lentil soup", "Supplier key: set"]
      within: 60
    still-soup:
      # a student reads on for longer than the old Pod responds
      first: ["until [ $(kubectl get pods -l app=menu --no-headers | wc -l) = 1 ]; do sleep 1; done"]
      prints: ["configmap/menu patched", "Today: Lentil soup"]
      proves: { stale: "Lentil soup, until the container is replaced" }
    decoded:
      prints: ["parsley"]
  hints:
    - "Three things have to be true: the ConfigMap and the Secret exist, the Pod template refers to them, and the Pod started after the last change."
    - "After you add `envFrom`, apply deployment.yaml. After you change the ConfigMap, restart the Deployment."
    - |
      With both objects created and `envFrom` saved in deployment.yaml:

      ```bash run
      kubectl patch configmap menu -p '{"data": {"DISH": "Fish pie"}}'
      kubectl apply -f deployment.yaml
      kubectl rollout restart deployment/menu
      ```

      The page shows soup until the restart, because a running container keeps the environment that it started with.

orders:
  goal: the menu keeps its orders on the claim orders
  points: 3
  needs: [settings]
  expect:
    - kubernetes: { kind: PersistentVolumeClaim, name: orders, within: 60 }
    - kubernetes: { kind: Deployment, name: menu, within: 120 }
    - script:
        name: an order that arrives on a persistent volume
        reads: false
        timeout: 120
        run: |
          curl -s --unix-socket /run/kubernetes-api.sock http://localhost/apis/apps/v1/namespaces/default/deployments/menu | grep -Eq '"claimName": ?"orders"' ||
            { echo "The menu's Pod template has no volume that uses the claim orders."; exit 1; }
          order=test-$$-$(date +%s)
          for attempt in 1 2 3 4 5 6; do
            page=$(curl -fs -m 5 "http://127.0.0.1:30080/?$order")
            grep -rqs "$order" /var/lib/kubernetes/volumes && exit 0
            sleep 2
          done
          [ -n "$page" ] || { echo "The menu isn't responding on port 30080."; exit 1; }
          echo "A test order didn't end up on the volume. Is the volume mounted at the folder that menu.cgi writes to?"
          exit 1
    - kubernetes: { kind: Deployment, name: menu, fields: { spec.strategy.type: Recreate } }
  wrong:
    - name: a claim that no Pod mounts
      run: ["#: save claim.yaml", "kubectl apply -f claim.yaml"]
      code: script.failed
  observe:
    ordered:
      prints: ["test-", "ada"]
    kept:
      prints: ["Orders:", "ada"]
      within: 60
  hints:
    - "You need a new manifest for the claim, and three additions to deployment.yaml. Apply both files."
    - "`volumes` lines up with `containers`, and `volumeMounts` with `image`. Both use the same `name`. Mount the volume at the folder that contains `/data/orders`."
    - |
      Save the example claim as claim.yaml, with `name: orders`. Put `strategy: { type: Recreate }` below `replicas`, and add this at the end of deployment.yaml:

      ```yaml copy
                volumeMounts:
                  - name: orders
                    mountPath: /data
            volumes:
              - name: orders
                persistentVolumeClaim:
                  claimName: orders
      ```

      ```bash run
      kubectl apply -f claim.yaml -f deployment.yaml
      ```

;; XXH3 with 128 bits (xxhash.com, version 0.8) of pages of 4,096 bytes, 16 bytes at a time.
;; `page-hash-module.ts` holds this module compiled; tests/unit/machine/emulator/checkpoints/page-hash.test.ts compares the two and says how to write it anew.
(module
    (import "e" "m" (memory 1))

    ;; The 128 bits of a product, its halves joined by exclusive or.
    (func $fold (param $a i64) (param $b i64) (result i64)
        (local $low i64) (local $cross i64) (local $high i64) (local $carry i64)
        (local.set $low (i64.mul (i64.and (local.get $a) (i64.const 0xffffffff)) (i64.and (local.get $b) (i64.const 0xffffffff))))
        (local.set $high (i64.mul (i64.shr_u (local.get $a) (i64.const 32)) (i64.and (local.get $b) (i64.const 0xffffffff))))
        (local.set $cross (i64.add
            (i64.add (i64.shr_u (local.get $low) (i64.const 32)) (i64.and (local.get $high) (i64.const 0xffffffff)))
            (i64.mul (i64.and (local.get $a) (i64.const 0xffffffff)) (i64.shr_u (local.get $b) (i64.const 32)))))
        (local.set $carry (i64.add (i64.shr_u (local.get $high) (i64.const 32)) (i64.shr_u (local.get $cross) (i64.const 32))))
        (i64.xor
            (i64.mul (local.get $a) (local.get $b))
            (i64.add (local.get $carry) (i64.mul (i64.shr_u (local.get $a) (i64.const 32)) (i64.shr_u (local.get $b) (i64.const 32))))))

    ;; Half of a page's hash, from its sums.
    (func $merge (param $hash i64) (param $secret i32) (param $sum0 v128) (param $sum1 v128) (param $sum2 v128) (param $sum3 v128) (result i64)
        (local.set $hash (i64.add (local.get $hash) (call $fold
            (i64.xor (i64x2.extract_lane 0 (local.get $sum0)) (i64.load offset=0 (local.get $secret)))
            (i64.xor (i64x2.extract_lane 1 (local.get $sum0)) (i64.load offset=8 (local.get $secret))))))
        (local.set $hash (i64.add (local.get $hash) (call $fold
            (i64.xor (i64x2.extract_lane 0 (local.get $sum1)) (i64.load offset=16 (local.get $secret)))
            (i64.xor (i64x2.extract_lane 1 (local.get $sum1)) (i64.load offset=24 (local.get $secret))))))
        (local.set $hash (i64.add (local.get $hash) (call $fold
            (i64.xor (i64x2.extract_lane 0 (local.get $sum2)) (i64.load offset=32 (local.get $secret)))
            (i64.xor (i64x2.extract_lane 1 (local.get $sum2)) (i64.load offset=40 (local.get $secret))))))
        (local.set $hash (i64.add (local.get $hash) (call $fold
            (i64.xor (i64x2.extract_lane 0 (local.get $sum3)) (i64.load offset=48 (local.get $secret)))
            (i64.xor (i64x2.extract_lane 1 (local.get $sum3)) (i64.load offset=56 (local.get $secret))))))
        (local.set $hash (i64.mul
            (i64.xor (local.get $hash) (i64.shr_u (local.get $hash) (i64.const 37)))
            (i64.const 0x165667919E3779F9)))
        (i64.xor (local.get $hash) (i64.shr_u (local.get $hash) (i64.const 32))))

    ;; Hashes `pages` pages from `at` on; at least one. Their hashes go to `out`. `secret`: where XXH3's 192 bytes are.
    (func (export "hash") (param $at i32) (param $pages i32) (param $out i32) (param $secret i32)
        (local $last i32) (local $block i32) (local $key i32) (local $data v128) (local $keyed v128)
        (local $sum0 v128) (local $sum1 v128) (local $sum2 v128) (local $sum3 v128)
        (loop $page
            (local.set $sum0 (v128.const i64x2 0xC2B2AE3D 0x9E3779B185EBCA87))
            (local.set $sum1 (v128.const i64x2 0xC2B2AE3D27D4EB4F 0x165667B19E3779F9))
            (local.set $sum2 (v128.const i64x2 0x85EBCA77C2B2AE63 0x85EBCA77))
            (local.set $sum3 (v128.const i64x2 0x27D4EB2F165667C5 0x9E3779B1))
            (local.set $last (i32.add (local.get $at) (i32.const 4032)))
            (block $done
                (loop $blocks
                    (local.set $key (local.get $secret))
                    (local.set $block (i32.add (local.get $at) (i32.const 1024)))
                    (loop $stripe
                        ;; the page's last 64 bytes have a key of their own
                        (local.set $key (select
                            (i32.add (local.get $secret) (i32.const 121))
                            (local.get $key)
                            (i32.eq (local.get $at) (local.get $last))))
                        (local.set $data (v128.load (local.get $at)))
                        (local.set $keyed (v128.xor (local.get $data) (v128.load (local.get $key))))
                        (local.set $sum0 (i64x2.add
                            (i64x2.add (local.get $sum0) (i8x16.shuffle 8 9 10 11 12 13 14 15 0 1 2 3 4 5 6 7 (local.get $data) (local.get $data)))
                            (i64x2.extmul_low_i32x4_u
                                (i8x16.shuffle 0 1 2 3 8 9 10 11 0 1 2 3 8 9 10 11 (local.get $keyed) (local.get $keyed))
                                (i8x16.shuffle 4 5 6 7 12 13 14 15 4 5 6 7 12 13 14 15 (local.get $keyed) (local.get $keyed)))))
                        (local.set $data (v128.load offset=16 (local.get $at)))
                        (local.set $keyed (v128.xor (local.get $data) (v128.load offset=16 (local.get $key))))
                        (local.set $sum1 (i64x2.add
                            (i64x2.add (local.get $sum1) (i8x16.shuffle 8 9 10 11 12 13 14 15 0 1 2 3 4 5 6 7 (local.get $data) (local.get $data)))
                            (i64x2.extmul_low_i32x4_u
                                (i8x16.shuffle 0 1 2 3 8 9 10 11 0 1 2 3 8 9 10 11 (local.get $keyed) (local.get $keyed))
                                (i8x16.shuffle 4 5 6 7 12 13 14 15 4 5 6 7 12 13 14 15 (local.get $keyed) (local.get $keyed)))))
                        (local.set $data (v128.load offset=32 (local.get $at)))
                        (local.set $keyed (v128.xor (local.get $data) (v128.load offset=32 (local.get $key))))
                        (local.set $sum2 (i64x2.add
                            (i64x2.add (local.get $sum2) (i8x16.shuffle 8 9 10 11 12 13 14 15 0 1 2 3 4 5 6 7 (local.get $data) (local.get $data)))
                            (i64x2.extmul_low_i32x4_u
                                (i8x16.shuffle 0 1 2 3 8 9 10 11 0 1 2 3 8 9 10 11 (local.get $keyed) (local.get $keyed))
                                (i8x16.shuffle 4 5 6 7 12 13 14 15 4 5 6 7 12 13 14 15 (local.get $keyed) (local.get $keyed)))))
                        (local.set $data (v128.load offset=48 (local.get $at)))
                        (local.set $keyed (v128.xor (local.get $data) (v128.load offset=48 (local.get $key))))
                        (local.set $sum3 (i64x2.add
                            (i64x2.add (local.get $sum3) (i8x16.shuffle 8 9 10 11 12 13 14 15 0 1 2 3 4 5 6 7 (local.get $data) (local.get $data)))
                            (i64x2.extmul_low_i32x4_u
                                (i8x16.shuffle 0 1 2 3 8 9 10 11 0 1 2 3 8 9 10 11 (local.get $keyed) (local.get $keyed))
                                (i8x16.shuffle 4 5 6 7 12 13 14 15 4 5 6 7 12 13 14 15 (local.get $keyed) (local.get $keyed)))))
                        (local.set $key (i32.add (local.get $key) (i32.const 8)))
                        (br_if $stripe (i32.lt_u (local.tee $at (i32.add (local.get $at) (i32.const 64))) (local.get $block))))
                    (br_if $done (i32.gt_u (local.get $at) (local.get $last)))
                    (local.set $sum0 (i64x2.mul
                        (v128.xor (v128.xor (local.get $sum0) (i64x2.shr_u (local.get $sum0) (i32.const 47))) (v128.load offset=128 (local.get $secret)))
                        (v128.const i64x2 0x9E3779B1 0x9E3779B1)))
                    (local.set $sum1 (i64x2.mul
                        (v128.xor (v128.xor (local.get $sum1) (i64x2.shr_u (local.get $sum1) (i32.const 47))) (v128.load offset=144 (local.get $secret)))
                        (v128.const i64x2 0x9E3779B1 0x9E3779B1)))
                    (local.set $sum2 (i64x2.mul
                        (v128.xor (v128.xor (local.get $sum2) (i64x2.shr_u (local.get $sum2) (i32.const 47))) (v128.load offset=160 (local.get $secret)))
                        (v128.const i64x2 0x9E3779B1 0x9E3779B1)))
                    (local.set $sum3 (i64x2.mul
                        (v128.xor (v128.xor (local.get $sum3) (i64x2.shr_u (local.get $sum3) (i32.const 47))) (v128.load offset=176 (local.get $secret)))
                        (v128.const i64x2 0x9E3779B1 0x9E3779B1)))
                    (br $blocks)))
            (i64.store (local.get $out) (call $merge
                (i64.const 0x779b185ebca87000)
                (i32.add (local.get $secret) (i32.const 11))
                (local.get $sum0) (local.get $sum1) (local.get $sum2) (local.get $sum3)))
            (i64.store offset=8 (local.get $out) (call $merge
                (i64.const 0xd51c2d82b14b0fff)
                (i32.add (local.get $secret) (i32.const 117))
                (local.get $sum0) (local.get $sum1) (local.get $sum2) (local.get $sum3)))
            (local.set $out (i32.add (local.get $out) (i32.const 16)))
            (br_if $page (local.tee $pages (i32.sub (local.get $pages) (i32.const 1)))))))
